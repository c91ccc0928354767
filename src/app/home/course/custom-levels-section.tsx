import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { lazyView } from '#ui';
import { canOpenEditor } from '../../platform/routes/page-host.ts';
import { CreateLevelButton } from './create-level-button.tsx';
import { LevelImportPanel } from './import-levels.tsx';
import { LevelCard } from './level-card.tsx';
import type { CourseLevel } from './use-course-levels.ts';
import './custom-levels.css';

const CustomLevelActions = lazyView(
  async () => (await import('./custom-level-actions.tsx')).CustomLevelActions,
);

const CUSTOM_LEVELS_HEADING_ID = 'own-levels';

/** Lists the custom levels, with controls to import or create more. */
export function CustomLevelsSection(props: {
  readonly levels: readonly CourseLevel[];
  readonly onArchiveChange: () => void;
}) {
  const { t } = useTranslation('app');
  return (
    <section className="course-module" aria-labelledby={CUSTOM_LEVELS_HEADING_ID}>
      <h2 id={CUSTOM_LEVELS_HEADING_ID} tabIndex={-1}>
        {t('own.title')}
      </h2>
      <LevelImportPanel />
      {canOpenEditor() && <CreateLevelButton />}
      {props.levels.length > 0 && (
        <ol className="course-levels own-levels">
          {props.levels.map((level) => (
            <li key={level.id}>
              <LevelCard level={level} onArchiveChange={props.onArchiveChange}>
                <Suspense fallback={null}>
                  <CustomLevelActions levelId={level.id} />
                </Suspense>
              </LevelCard>
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}
