import picomatch from 'picomatch';
import { globSync } from 'tinyglobby';
import { describe, expect, it } from 'vitest';
import { SELECTION_POLICY } from '../../../scripts/ci/policy.ts';
import { runStages } from '../../../scripts/ci/run-stages.ts';
import { matchTests, type SelectionPolicy, selectTests } from '../../../scripts/ci/select-tests.ts';
import { calibrate, listSlowTests, sumSeconds } from '../../../scripts/ci/test-files.ts';

describe('the selection of slow tests', () => {
  const file = (name: string, seconds = 10) => ({ path: `test/${name}.slow.test.ts`, seconds });
  const [core, lti, grades, rack] = [
    file('core'),
    file('server/lti'),
    file('server/grades', 9),
    file('rack'),
  ];
  const others = Array.from({ length: 12 }, (_, index) => file(`other-${index}`, 9 + index));
  const tests = [core, lti, grades, rack, ...others];
  const policy: SelectionPolicy = {
    budgetSeconds: 50,
    rotationSeconds: 20,
    required: ['core'],
    byFolder: { 'src/server/lti': ['server/lti'], 'src/server': ['server/*'], 'src/rack': ['rack'] },
  };
  const select = (...changes: string[][]) => selectTests(tests, { commit: 'a', changes }, policy);

  it('includes the required tests, even beyond the budget', () => {
    const selection = selectTests(tests, { commit: 'a', changes: [] }, { ...policy, budgetSeconds: 1 });
    expect(selection).toMatchObject({ required: [core], changed: [], rotating: [], omitted: tests.slice(1) });
  });

  it('prefers a changed test, then the earlier row, and then the shorter test', () => {
    expect(select(['src/server/app.ts', rack.path]).changed).toEqual([rack, grades]);
    expect(select(['src/server/lti/launch.ts']).changed).toEqual([lti, grades]);
    expect(select(['src/server/app.ts']).changed).toEqual([grades, lti]);
    expect(select(['src/serverless/app.ts', 'README.md']).changed).toEqual([]);
  });

  it('prefers the newer change, and reports the related tests that did not fit', () => {
    const history = { commit: 'a', changes: [['src/rack/scene.ts'], ['src/server/app.ts']] };
    expect(selectTests(tests, history, { ...policy, budgetSeconds: 30, rotationSeconds: 0 })).toMatchObject({
      changed: [rack, grades],
      omittedChanged: [lti],
      omitted: others,
    });
  });

  it('fills but never exceeds the budget, and reaches every test as the commit changes', () => {
    const reached = Array.from({ length: 60 }, (_, commit) => {
      const history = { commit: String(commit), changes: [['src/server/app.ts']] };
      const selection = selectTests(tests, history, policy);
      const selected = [...selection.required, ...selection.changed, ...selection.rotating];
      const unused = policy.budgetSeconds - sumSeconds(selected);
      expect(unused).toBeGreaterThanOrEqual(0);
      expect(selection.omitted.filter(({ seconds }) => seconds <= unused)).toEqual([]);
      expect(Object.values(selection).flat()).toHaveLength(tests.length);
      expect(selectTests(tests, history, policy)).toEqual(selection);
      return selected;
    });
    expect(new Set(reached.flat())).toEqual(new Set(tests));
  });
});

describe('the selection policy', () => {
  const tests = listSlowTests();
  const { required, byFolder, budgetSeconds, rotationSeconds } = SELECTION_POLICY;
  const folders = Object.keys(byFolder);

  it('names only tests and folders that exist', () => {
    const patterns = [...required, ...Object.values(byFolder).flat()];
    expect(patterns.filter((pattern) => matchTests(tests, pattern).length === 0)).toEqual([]);
    expect(folders.filter((folder) => globSync(folder).length === 0)).toEqual([]);
  });

  it('has tests for every source file, and a folder for every test', () => {
    const hasTests = picomatch(folders.map((folder) => `${folder}/**`));
    expect(globSync('src').filter((path) => !hasTests(path))).toEqual([]);
    const owned = [...required, ...Object.values(byFolder).flat()].flatMap((one) => matchTests(tests, one));
    expect(tests.filter((test) => !owned.includes(test))).toEqual([]);
  });

  it('leaves time for changes, and for any test to be selected by rotation', () => {
    const always = required.flatMap((pattern) => matchTests(tests, pattern));
    expect(sumSeconds(always)).toBeLessThan(budgetSeconds - 2 * rotationSeconds);
    const tooLong = tests.filter((test) => !always.includes(test) && test.seconds > rotationSeconds);
    expect(tooLong, 'Split these files').toEqual([]);
  });
});

it('converts the durations of a faster machine, and keeps a file that has really become slower', () => {
  const calibrated = calibrate({ a: 5, b: 10, slower: 30, added: 2 }, { a: 10, b: 20, slower: 30 });
  expect(calibrated).toEqual({ a: 10, b: 20, slower: 60, added: 4 });
});

describe('the stages of a run', () => {
  const stage = (name: string, code: string) => ({ name, args: ['--eval', code] });
  const passing = stage('Tests', 'console.log("output\\n2 passed, 0 failed, 1 skipped")');

  it('add up their counts, and print no closing line of their own', async () => {
    const lines: string[] = [];
    const { counts } = await runStages([passing, passing], (line) => lines.push(line.trim()));
    expect(counts).toEqual({ passed: 4, failed: 0, skipped: 2 });
    expect(lines).toEqual(['== Tests ==', 'output', '== Tests ==', 'output']);
  });

  it.each(['process.exit(2)', 'process.kill(process.pid)'])('stop after %s', async (code) => {
    expect(await runStages([stage('Lint', code), passing], () => {})).toEqual({
      counts: { passed: 0, failed: 1, skipped: 0 },
      summary: [expect.stringContaining('Lint: failed'), 'Tests: not run, because an earlier stage failed'],
    });
  });
});
