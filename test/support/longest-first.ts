import { existsSync } from 'node:fs';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The slowest test files, in descending order of duration. */
const SLOWEST_FILES = [
  // This test also waits for the build, which starts with the run.
  'test/e2e/first-five-minutes.test.ts',
  'test/levels/validate-levels.slow.test.ts',
  'test/properties/harmless-extras.slow.test.ts',
  'test/modes/matrix.slow.test.ts',
  'test/released/upgrade.slow.test.ts',
  'test/server/',
  'test/e2e/package-from-git.test.ts',
  'test/arch/toolchain.test.ts',
  // A worker imports everything again when it switches projects, so these stay together.
  'test/arch/',
  'test/properties/liveness.slow.test.ts',
  'test/properties/random-commands-1.slow.test.ts',
  'test/properties/random-commands-2.slow.test.ts',
  'test/e2e/screens-windows.test.ts',
  'test/e2e/screens-cluster.test.ts',
  'test/e2e/screens-administration.test.ts',
  'test/e2e/screens-exchange.test.ts',
  'test/e2e/play-level-one-by-keyboard.test.ts',
  'test/e2e/hosted-exam.test.ts',
  'test/e2e/trusted-results.test.ts',
  'test/e2e/upgrade.test.ts',
  'test/e2e/coach-by-keyboard.test.ts',
  'test/e2e/follow-the-coach.test.ts',
  'test/e2e/wizards-resources.test.ts',
  'test/e2e/wizards-windows.test.ts',
  'test/e2e/classroom.test.ts',
  'test/e2e/two-tabs.test.ts',
  'test/e2e/level-editor.test.ts',
  'test/e2e/screens-room.test.ts',
  'test/e2e/screens-shell.test.ts',
  'test/unit/exam/items.slow.test.ts',
  'test/unit/authoring/edit-yaml.slow.test.ts',
  'test/released/released.test.ts',
  'test/scenarios/scenarios.test.ts',
  'test/properties/random-commands.test.ts',
  'test/levels/solutions.test.ts',
];

/**
 * Runs the slowest files first. A slow file that started last would keep one core busy while the others were
 * idle.
 */
export class LongestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const missing = SLOWEST_FILES.filter((file) => !existsSync(file));
    if (missing.length > 0)
      throw new Error(`test/support/longest-first.ts lists missing files: ${missing.join(', ')}`);
    const sorted = await super.sort(files);
    const rank = ({ moduleId }: TestSpecification) => {
      const index = SLOWEST_FILES.findIndex((file) => moduleId.includes(file));
      return index === -1 ? SLOWEST_FILES.length : index;
    };
    return sorted.toSorted((a, b) => rank(a) - rank(b));
  }
}
