import { describe, expect, it } from 'vitest';
import { getToolErrors, runTool } from './run-tool.ts';

const COMPILER = 'node_modules/typescript-native/bin/tsc';
/**
 * Use one type checker, because parallel checkers duplicate work and compete with other tests for CPU time.
 */
const ONE_CHECKER = ['--checkers', '1'];

/** These checks run as tests so that a single run reports all failures in one summary. */
describe('toolchain', () => {
  it.each(['engine', 'web', 'node'])('the compiler accepts tsconfig.%s.json', async (name) => {
    const { failed, text } = await runTool(
      COMPILER,
      '-p',
      `tsconfig.${name}.json`,
      '--listFiles',
      ...ONE_CHECKER,
    );
    const lines = text.split(/\r?\n/).filter((line) => line !== '' && !line.includes('/node_modules/'));
    const files = lines.filter((line) => /\.(tsx?|mts|json|m?js)$/.test(line));
    expect(lines.filter((line) => !files.includes(line))).toEqual([]);
    expect(failed).toBe(false);
    expect(files.length).toBeGreaterThan(60);
  });

  it('the compiler rejects a deliberate type error', async () => {
    expect(await getToolErrors(COMPILER, '-p', 'test/arch/planted/types/tsconfig.json')).toContain(
      "error TS2322: Type 'string' is not assignable to type 'number'",
    );
  });

  it('the linter and the formatter report no problems', async () => {
    expect(
      await getToolErrors('node_modules/@biomejs/biome/bin/biome', 'check', '--error-on-warnings', '.'),
    ).toBe('');
  });
});
