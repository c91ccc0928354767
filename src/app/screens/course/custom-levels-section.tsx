import { useTranslation } from 'react-i18next';
import { getLevelProgress } from '../../progress/progress.ts';
import { useServices } from '../../services/services.ts';
import { useStore } from '../../store/external-store.ts';
import type { ArchivedRun, RunRecord } from '../../store/runs.ts';
import { ArchivedRunList } from './archived-run-list.tsx';
import { CreateLevelForm } from './create-level-form.tsx';
import { CustomLevelActions } from './custom-level-actions.tsx';
import { LevelImportPanel } from './import-levels.tsx';
import { LevelCard } from './level-card.tsx';
import './custom-levels.css';

/** Lists the custom levels, with controls to import or create more. */
export function CustomLevelsSection(props: {
  readonly runs: readonly RunRecord[] | null;
  readonly archivedRuns: readonly ArchivedRun[];
  readonly onArchiveChange: () => void;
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
      <LevelImportPanel />
      <CreateLevelForm />
      {levelIds.length > 0 && (
        <ol className="course-levels">
          {levelIds.map((levelId) => (
            <li key={levelId}>
              <LevelCard
                levelId={levelId}
                progress={getLevelProgress(progress, levelId)}
                run={props.runs?.find((run) => run.levelId === levelId) ?? null}
              >
                <ArchivedRunList
                  runs={props.archivedRuns.filter(({ run }) => run.levelId === levelId)}
                  onChange={props.onArchiveChange}
                />
                <CustomLevelActions levelId={levelId} />
              </LevelCard>
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}
