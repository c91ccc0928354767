import { expect, it } from 'vitest';
import releasedExports from './exports.json' with { type: 'json' };

it.each(Object.entries(releasedExports))('#%s still exports every released name', async (folder, names) => {
  const entryPoint = await import(`../../src/${folder}/index.ts`);
  expect(names.filter((name) => entryPoint[name] === undefined)).toEqual([]);
});
