import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { stripDescriptions } from '../../../scripts/vite/strip-descriptions-plugin.ts';

it('removes descriptions and keeps the rest of a schema', () => {
  const source = String.raw`z.int().describe('It\'s (a) "number".').max(8), name.check(
    z.describe("The node's name."),
  ), text.check(z.maxLength(5)).describe(description)`;
  expect(stripDescriptions(source)).toBe(
    'z.int().max(8), name, text.check(z.maxLength(5)).describe(description)',
  );
});

it("removes a command's place, and no other field of that name", () => {
  const fields = "{\n  type: 'x',\n  place: 'Start ▸ Run',\n}";
  expect(stripDescriptions(`const x: CommandSpec<X> = ${fields}`)).not.toContain('place');
  expect(stripDescriptions(`const x = ${fields}`)).toContain('place');
});

it.each(['src/levels/level-schema.ts', 'src/classroom/course-plan.ts'])(
  'leaves no description in %s',
  (path) => {
    const source = readFileSync(path, 'utf8');
    expect(source).toContain('describe(');
    expect(stripDescriptions(source)).not.toContain('describe(');
  },
);
