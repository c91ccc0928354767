import { createHash } from 'node:crypto';
import picomatch from 'picomatch';
import type { History } from './history.ts';
import { sumSeconds, type TestFile } from './test-files.ts';

/** The patterns of tests are globs, relative to `test` and without a suffix such as `.slow.test.ts`. */
export interface SelectionPolicy {
  /** The limit for the whole selection. Only the required tests can exceed it. */
  readonly budgetSeconds: number;
  /** The part of the budget that changes cannot use. It must hold the longest file, or that could never rotate. */
  readonly rotationSeconds: number;
  readonly required: readonly string[];
  /** The tests that belong to the files that match a glob. Earlier rows and earlier patterns have priority. */
  readonly byFolder: Readonly<Record<string, readonly string[]>>;
}

export interface Selection {
  readonly required: readonly TestFile[];
  readonly changed: readonly TestFile[];
  readonly rotating: readonly TestFile[];
  /** The tests that belong to a recent change but did not fit. */
  readonly omittedChanged: readonly TestFile[];
  readonly omitted: readonly TestFile[];
}

/** Returns the tests that match a pattern of the policy, the shortest first. */
export function matchTests(tests: readonly TestFile[], pattern: string): readonly TestFile[] {
  const isMatch = picomatch(`test/${pattern}`);
  return tests
    .filter(({ path }) => isMatch(path.replace(/(\.slow)?\.test\.tsx?$/, '')))
    .sort((a, b) => a.seconds - b.seconds);
}

/** Selects the slow tests for one run. The result depends only on the arguments. */
export function selectTests(
  tests: readonly TestFile[],
  history: History,
  policy: SelectionPolicy,
): Selection {
  const remaining = new Set(tests);
  /** Takes each remaining candidate that still fits. */
  function take(candidates: readonly TestFile[], seconds: number): readonly TestFile[] {
    const taken: TestFile[] = [];
    for (const test of candidates)
      if (sumSeconds(taken) + test.seconds <= seconds && remaining.delete(test)) taken.push(test);
    return taken;
  }
  const required = take(
    policy.required.flatMap((pattern) => matchTests(tests, pattern)),
    Infinity,
  );
  const available = policy.budgetSeconds - sumSeconds(required);
  const related = history.changes.flatMap((files) => listRelatedTests(tests, files, policy));
  const changed = take(related, available - policy.rotationSeconds);
  const rotating = take(shuffle(tests, history.commit), available - sumSeconds(changed));
  return {
    required,
    changed,
    rotating,
    omittedChanged: [...remaining].filter((test) => related.includes(test)),
    omitted: [...remaining].filter((test) => !related.includes(test)),
  };
}

/** Lists the changed tests themselves, and then the tests of the changed folders. */
function listRelatedTests(
  tests: readonly TestFile[],
  files: readonly string[],
  { byFolder }: SelectionPolicy,
) {
  const patterns = Object.entries(byFolder).flatMap(([folder, own]) => {
    const isInFolder = picomatch([folder, `${folder}/**`], { dot: true });
    return files.some((file) => isInFolder(file)) ? own : [];
  });
  return [
    ...tests.filter(({ path }) => files.includes(path)),
    ...patterns.flatMap((pattern) => matchTests(tests, pattern)),
  ];
}

const shuffle = (tests: readonly TestFile[], commit: string): readonly TestFile[] =>
  tests
    .map((test) => ({
      test,
      rank: createHash('sha256')
        .update(commit + test.path)
        .digest()
        .readUInt32BE(),
    }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ test }) => test);
