import { type ModuleIndexEntry, moduleIndex } from 'virtual:learning-path';
import { useTranslation } from 'react-i18next';
import type { Skill } from '#levels';
import { toYearLevelId } from '#session/activities';
import {
  findLevel,
  findModuleOfLevel,
  formatLabNumber,
  listNumberedLabs,
} from '../../platform/progress/course-order.ts';
import { getLevelProgress, type LevelProgress } from '../../platform/progress/progress.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import type { ArchivedRun, RunRecord } from '../../platform/store/runs.ts';
import { formatLevelNumber, useLevelTitleLookup } from '../../shell/level-title.ts';
import { localize } from '../../shell/module-title.ts';
import { useLatestRuns } from '../../shell/use-latest-runs.ts';
import type { SearchableLevel } from './level-filter.ts';

/** A level with its saved runs and progress. */
export interface CourseLevel extends SearchableLevel {
  readonly id: string;
  /** Undefined for a custom level. */
  readonly module: ModuleIndexEntry | undefined;
  readonly run: RunRecord | null;
  readonly archivedRuns: readonly ArchivedRun[];
  readonly progress: LevelProgress;
  readonly state: 'mastered' | 'running' | 'open';
}

/** Returns the built-in levels by lab number, and the custom levels sorted by ID. */
export function useCourseLevels(archivedRuns: readonly ArchivedRun[]): {
  readonly builtIn: readonly CourseLevel[];
  readonly custom: readonly CourseLevel[];
} {
  const { t } = useTranslation('app');
  const textsOf = useLevelTitleLookup();
  const services = useServices();
  const allProgress = useStore(services.progress);
  const customLevels = useStore(services.ownLevels);
  const runs = useLatestRuns();
  const describe = (id: string, skills: readonly Skill[] = []): CourseLevel => {
    const module = findModuleOfLevel(id);
    const location = module === undefined ? t('own.title') : localize(module.title);
    const progress = getLevelProgress(allProgress, id);
    const run = runs?.find(({ levelId }) => levelId === id) ?? null;
    const { title, summary } = textsOf(id);
    const number = t('course.level', { number: formatLevelNumber(id) });
    const skillNames = skills.map((skill) => t(`course.skill.${skill}`));
    return {
      id,
      module,
      labNumber: formatLabNumber(id),
      run,
      archivedRuns: archivedRuns.filter(({ run }) => [id, toYearLevelId(id)].includes(run.levelId)),
      progress,
      state: progress.wins > 0 ? 'mastered' : run?.outcome === 'running' ? 'running' : 'open',
      skills,
      searchText: [number, t('course.lab', { number: '' }), title, summary, location, ...skillNames].join(
        ' ',
      ),
    };
  };
  return {
    builtIn: moduleIndex.flatMap(listNumberedLabs).map((id) => describe(id, findLevel(id)?.course?.skills)),
    custom: Object.keys(customLevels)
      .sort()
      .map((id) => describe(id, customLevels[id]?.course?.skills)),
  };
}
