import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Matches the test files that run much longer than their size suggests. */
const LONG_RUNNING =
  /^test\/(arch|levels|modes|properties|released|scenarios|server)\/|\/(screens|package|play-level|follow-the-coach|upgrade|firefox)[-.]/;

/**
 * Starts long-running files first, because one that started last would leave the other workers idle. Vitest
 * sorts by earlier durations, but in a fresh clone it can only sort by file size.
 */
export class LongestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const rank = ({ moduleId }: TestSpecification) =>
      LONG_RUNNING.test(moduleId.slice(this.ctx.config.root.length + 1)) ? 0 : 1;
    // A worker imports everything again when it switches projects, so each project stays together.
    return [...new Set(sorted.map(({ project }) => project))].flatMap((project) =>
      sorted.filter((file) => file.project === project).toSorted((a, b) => rank(a) - rank(b)),
    );
  }
}
