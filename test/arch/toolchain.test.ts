import { describe, expect, it } from 'vitest';
import { complaints, run } from './run-tool.ts';

const COMPILER = 'node_modules/typescript-native/bin/tsc';
/** Parallel checkers repeat each other's work, and the other cores are busy with tests. */
const ONE_CHECKER = ['--checkers', '1'];

/** Tests and not steps before the tests, so that one run tells about all of them and ends in one closing line. */
describe('toolchain', () => {
  it.each(['engine', 'web', 'node'])('the compiler accepts tsconfig.%s.json', async (name) => {
    const { failed, text } = await run(
      COMPILER,
      '-p',
      `tsconfig.${name}.json`,
      '--listFiles',
      ...ONE_CHECKER,
    );
    const lines = text.split(/\r?\n/).filter((line) => line !== '' && !line.includes('/node_modules/'));
    const files = lines.filter((line) => /\.(tsx?|mts|json|mjs)$/.test(line));
    expect(lines.filter((line) => !files.includes(line))).toEqual([]);
    expect(failed).toBe(false);
    expect(files.length).toBeGreaterThan(60);
  });

  it('the compiler refuses what is planted', async () => {
    expect(await complaints(COMPILER, '-p', 'test/arch/planted/types/tsconfig.json')).toContain(
      "error TS2322: Type 'string' is not assignable to type 'number'",
    );
  });

  it('the linter and the formatter find nothing', async () => {
    expect(
      await complaints('node_modules/@biomejs/biome/bin/biome', 'check', '--error-on-warnings', '.'),
    ).toBe('');
  });
});
