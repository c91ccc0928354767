import { simVersion } from '#domain';
import { archiveFileNames } from './archive-format.ts';
import { loadReleaseIndex } from './load-archive.ts';
import { releases } from './releases.ts';

/** The content that a copy of the game offers. */
export interface ArchiveSelection {
  readonly levelIds: readonly string[];
  readonly hasExams: boolean;
}

/** Lists the files of the `archive` folder that can be needed to open earlier work on the selected content. */
export async function listArchiveFiles({ levelIds, hasExams }: ArchiveSelection): Promise<readonly string[]> {
  const names = new Set([archiveFileNames.firstRelease]);
  for (const release of releases) {
    const { levels, questionIndex, questionPacks } = await loadReleaseIndex(release);
    const digests = levelIds.flatMap((id) => levels[id] ?? []);
    if (hasExams) digests.push(questionIndex, ...questionPacks);
    for (const digest of digests) names.add(archiveFileNames.data(digest));
    names.add(archiveFileNames.index(release.commit));
    // The current engine replays the runs of its own rules version.
    if (release.simVersion < simVersion) names.add(archiveFileNames.engine(release.commit));
  }
  return [...names];
}

/** Lists the files of the `archive` folder that have the questions and performance tasks, with their keys. */
export async function listArchivedKeyFiles(
  isPerformanceTask: (levelId: string) => boolean,
): Promise<readonly string[]> {
  const indexes = await Promise.all(releases.map(loadReleaseIndex));
  return indexes
    .flatMap(({ levels, questionIndex, questionPacks }) => [
      questionIndex,
      ...questionPacks,
      ...Object.entries(levels).flatMap(([id, digest]) => (isPerformanceTask(id) ? digest : [])),
    ])
    .map(archiveFileNames.data);
}
