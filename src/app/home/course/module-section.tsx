import type { ModuleIndexEntry } from 'virtual:learning-path';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getModuleStep } from '../../platform/progress/learning-path.ts';
import { getRouteProgress } from '../../platform/progress/learning-routes.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { modulePracticeRoute } from '../../platform/routes/study-routes.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { LinkButton, PlainButton } from '../../shell/controls/button.tsx';
import { formatModuleTitle, getModuleSummary } from '../../shell/module-title.ts';
import { LevelCard } from './level-card.tsx';
import { StepCard } from './step-card.tsx';
import type { CourseLevel } from './use-course-levels.ts';
import './module-section.css';

export const moduleHeadingId = (moduleId: string): string => `module-${moduleId}`;

interface ModuleSectionProps {
  readonly module: ModuleIndexEntry;
  readonly levels: readonly CourseLevel[];
  readonly isFiltered: boolean;
  readonly isOpenByDefault: boolean;
  readonly onArchiveChange: () => void;
}

/** A module in the library. Selecting its row opens or folds it. */
export function ModuleSection(props: ModuleSectionProps) {
  const { t } = useTranslation('app');
  const { module, levels, isFiltered } = props;
  const [choice, setChoice] = useState<boolean>();
  const isOpen = choice ?? props.isOpenByDefault;
  const progress = useStore(useServices().progress);
  const { done, all } = getRouteProgress(progress, [{ module, steps: [] }]);
  const titleId = moduleHeadingId(module.id);
  return (
    <section className="course-row" data-state={done < all ? 'open' : 'mastered'} aria-labelledby={titleId}>
      <div className="course-row-head">
        <h3>
          <PlainButton id={titleId} aria-expanded={isOpen} onPress={() => setChoice(!isOpen)}>
            {formatModuleTitle(module)}
          </PlainButton>
        </h3>
        <p className="course-count">{t('course.mastered', { done, all })}</p>
      </div>
      {isOpen && (
        <div className="course-module">
          {!isFiltered && <p className="course-lead">{getModuleSummary(module)}</p>}
          {!isFiltered && <StepCard step={getModuleStep(module, 'introduction')} />}
          <ol className="course-levels">
            {levels.map((level) => (
              <li key={level.id}>
                <LevelCard level={level} onArchiveChange={props.onArchiveChange} />
              </li>
            ))}
          </ol>
          {!isFiltered && <StepCard step={getModuleStep(module, 'check')} />}
          {!isFiltered && (
            <LinkButton
              className="course-practice"
              size="small"
              href={hrefOf(modulePracticeRoute(module.id))}
            >
              {t('course.practice')}
            </LinkButton>
          )}
        </div>
      )}
    </section>
  );
}
