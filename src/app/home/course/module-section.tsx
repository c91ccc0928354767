import type { ModuleIndexEntry } from 'virtual:learning-path';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getModuleStep, isStepCompleted, listCountedSteps } from '../../platform/progress/learning-path.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { modulePracticeRoute } from '../../platform/routes/study-routes.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { LinkButton, PlainButton } from '../../shell/controls/button.tsx';
import { formatModuleTitle, getModuleSummary } from '../../shell/module-title.ts';
import { LevelCard } from './level-card.tsx';
import { StepCard } from './step-card.tsx';
import type { CourseLevel } from './use-course-levels.ts';

export const moduleHeadingId = (moduleId: string): string => `module-${moduleId}`;

interface ModuleSectionProps {
  readonly module: ModuleIndexEntry;
  readonly levels: readonly CourseLevel[];
  readonly isFiltered: boolean;
  readonly isCurrent: boolean;
  readonly isOpenByDefault: boolean;
  readonly onArchiveChange: () => void;
}

/** A module's row of racks, with one rack for each step. Selecting the row opens or folds the module. */
export function ModuleSection(props: ModuleSectionProps) {
  const { t } = useTranslation('app');
  const { module, levels, isFiltered, isCurrent } = props;
  const [choice, setChoice] = useState<boolean>();
  const isOpen = choice ?? props.isOpenByDefault;
  const progress = useStore(useServices().progress);
  const racks = listCountedSteps(progress, module).map((step) => ({
    ...step,
    state: isStepCompleted(progress, step) ? 'mastered' : levels.find(({ id }) => id === step.id)?.state,
  }));
  const done = racks.filter(({ state }) => state === 'mastered').length;
  const isMastered = done === racks.length;
  const titleId = moduleHeadingId(module.id);
  return (
    <section
      className="course-row"
      aria-labelledby={titleId}
      data-mastered={isMastered}
      data-current={isCurrent}
    >
      <div className="course-row-head">
        <h3>
          <PlainButton id={titleId} aria-expanded={isOpen} onPress={() => setChoice(!isOpen)}>
            {formatModuleTitle(module)}
          </PlainButton>
        </h3>
        <div className="course-racks" aria-hidden="true">
          {racks.map(({ id, kind, state = 'open' }) => (
            <span key={id} data-kind={kind} data-state={state}>
              {kind === 'lab' && module.labs.indexOf(id) + 1}
            </span>
          ))}
        </div>
        <p className="course-count">
          {(isMastered || isCurrent) && (
            <strong>{t(isMastered ? 'course.moduleCompleted' : 'course.currentModule')}</strong>
          )}{' '}
          <span>{t('course.mastered', { done, all: racks.length })}</span>
        </p>
      </div>
      {isOpen && (
        <div className="course-module">
          {!isFiltered && <p className="course-lead">{getModuleSummary(module)}</p>}
          {!isFiltered && <StepCard step={getModuleStep(module, 'introduction')} />}
          <ol className="course-levels">
            {levels.map((level) => (
              <li key={level.id}>
                <LevelCard
                  level={level}
                  showsLevelNumber={isFiltered}
                  onArchiveChange={props.onArchiveChange}
                />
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
