import { expect, it } from 'vitest';
import { getToolErrors } from './run-tool.ts';

it('there are no unused files, exports or packages', async () => {
  expect(await getToolErrors('node_modules/knip/bin/knip.js', '--no-progress')).toBe('');
});
