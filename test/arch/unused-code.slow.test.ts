import { expect, it } from 'vitest';
import { complaints } from './run-tool.ts';

it('there are no unused files, exports or packages', async () => {
  expect(await complaints('node_modules/knip/bin/knip.js', '--no-progress')).toBe('');
});
