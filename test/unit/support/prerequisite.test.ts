import { afterEach, expect, it, vi } from 'vitest';
import { isAvailable } from '../../support/prerequisite.ts';

const missing = { remedy: 'Install the program.', isInstalled: () => false };
afterEach(() => vi.unstubAllEnvs());

it.each([undefined, '', 'false'])('a missing program skips its tests when CI is %j', (value) => {
  vi.stubEnv('CI', value);
  expect(isAvailable(missing)).toBe(false);
});

it('a missing program is an error in CI', () => {
  vi.stubEnv('CI', 'true');
  expect(() => isAvailable(missing)).toThrow('Install the program.');
  expect(isAvailable({ ...missing, isInstalled: () => true })).toBe(true);
});
