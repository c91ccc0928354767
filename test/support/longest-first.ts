import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { listSlowTests } from '../../scripts/ci/test-files.ts';

/**
 * Starts long-running files first, because one that started last would leave the other workers idle. Vitest
 * sorts by earlier durations, but in a fresh clone it can only sort by file size.
 */
export class LongestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const durations = new Map(listSlowTests().map(({ path, seconds }) => [path, seconds]));
    const secondsOf = ({ moduleId }: TestSpecification) =>
      durations.get(moduleId.slice(this.ctx.config.root.length + 1)) ?? 0;
    // A worker imports everything again when it switches projects, so each project stays together.
    return [...new Set(sorted.map(({ project }) => project))].flatMap((project) =>
      sorted.filter((file) => file.project === project).toSorted((a, b) => secondsOf(b) - secondsOf(a)),
    );
  }
}
