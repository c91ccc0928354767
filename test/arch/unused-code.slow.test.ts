import { expect, it } from 'vitest';
import { complaints } from './run-tool.ts';

it('no file, export or package is left unused', async () => {
  expect(await complaints('node_modules/knip/bin/knip.js', '--no-progress')).toBe('');
});
