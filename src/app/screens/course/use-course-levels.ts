import { levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import type { ChapterId, Skill } from '#levels';
import { getLevelProgress, type LevelProgress } from '../../progress/progress.ts';
import { useServices } from '../../services/services.ts';
import { formatLevelNumber, useLevelTitleLookup } from '../../shell/level-title.ts';
import { useLatestRuns } from '../../shell/use-latest-runs.ts';
import { useStore } from '../../store/external-store.ts';
import type { ArchivedRun, RunRecord } from '../../store/runs.ts';
import { getRackPosition, groupByChapter } from './chapters.ts';
import type { SearchableLevel } from './level-filter.ts';

/** A level with its saved runs and progress. */
export interface CourseLevel extends SearchableLevel {
  readonly id: string;
  /** The level's place in the teaching order, such as `B5`. Custom levels have none. */
  readonly position?: string;
  readonly run: RunRecord | null;
  readonly archivedRuns: readonly ArchivedRun[];
  readonly progress: LevelProgress;
  readonly state: 'mastered' | 'running' | 'open';
}

/** Returns the built-in levels in teaching order, and the custom levels sorted by ID. */
export function useCourseLevels(archivedRuns: readonly ArchivedRun[]): {
  readonly builtIn: readonly (CourseLevel & { readonly chapter: ChapterId })[];
  readonly custom: readonly CourseLevel[];
} {
  const { t } = useTranslation('app');
  const textsOf = useLevelTitleLookup();
  const services = useServices();
  const allProgress = useStore(services.progress);
  const customLevels = useStore(services.ownLevels);
  const runs = useLatestRuns();
  const describe = (id: string, location: string, skills: readonly Skill[] = []): CourseLevel => {
    const progress = getLevelProgress(allProgress, id);
    const run = runs?.find(({ levelId }) => levelId === id) ?? null;
    const { title, summary } = textsOf(id);
    const number = t('course.level', { number: formatLevelNumber(id) });
    const skillNames = skills.map((skill) => t(`course.skill.${skill}`));
    return {
      id,
      run,
      archivedRuns: archivedRuns.filter((archived) => archived.run.levelId === id),
      progress,
      state: progress.wins > 0 ? 'mastered' : run?.outcome === 'running' ? 'running' : 'open',
      skills,
      searchText: [number, title, summary, location, ...skillNames].join(' '),
    };
  };
  return {
    builtIn: groupByChapter(levelIndex).flatMap(({ levels }) =>
      levels.map(({ id, chapter, course }, index) => {
        const position = getRackPosition(chapter, index);
        return {
          ...describe(id, `${position} ${t(`course.chapter.${chapter}`)}`, course?.skills),
          chapter,
          position,
        };
      }),
    ),
    custom: Object.keys(customLevels)
      .sort()
      .map((id) => describe(id, t('own.title'), customLevels[id]?.course?.skills)),
  };
}
