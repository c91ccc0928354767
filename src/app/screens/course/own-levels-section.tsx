import { useTranslation } from 'react-i18next';
import { progressIn } from '../../progress/progress.ts';
import { useServices } from '../../services/services.ts';
import { useStore } from '../../store/external-store.ts';
import type { AsideRun, RunRecord } from '../../store/runs.ts';
import { AsideRuns } from './aside-runs.tsx';
import { ImportLevels } from './import-levels.tsx';
import { LevelCard } from './level-card.tsx';
import { OwnLevelTools } from './own-level-tools.tsx';
import { WriteLevel } from './write-level.tsx';
import './own-levels.css';

/** Lists the custom levels, with controls to import or create more. */
export function OwnLevelsSection(props: {
  readonly runs: readonly RunRecord[] | null;
  readonly asideRuns: readonly AsideRun[];
  readonly onAsideChange: () => void;
}) {
  const { t } = useTranslation('app');
  const services = useServices();
  const progress = useStore(services.progress);
  const levelIds = Object.keys(useStore(services.ownLevels)).sort();
  return (
    <section className="course-chapter" aria-labelledby="own-levels">
      <h2 id="own-levels" tabIndex={-1}>
        {t('own.title')}
      </h2>
      <ImportLevels />
      <WriteLevel />
      {levelIds.length > 0 && (
        <ol className="course-levels">
          {levelIds.map((levelId) => (
            <li key={levelId}>
              <LevelCard
                levelId={levelId}
                progress={progressIn(progress, levelId)}
                run={props.runs?.find((run) => run.levelId === levelId) ?? null}
              >
                <AsideRuns
                  runs={props.asideRuns.filter(({ run }) => run.levelId === levelId)}
                  onChange={props.onAsideChange}
                />
                <OwnLevelTools levelId={levelId} />
              </LevelCard>
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}
