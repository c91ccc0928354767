import type { ModuleIndexEntry } from 'virtual:learning-path';
import { useTranslation } from 'react-i18next';
import { getModuleStep, isStepCompleted, listCountedSteps } from '../../platform/progress/learning-path.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { formatModuleTitle, localize } from '../../shell/module-title.ts';
import { LevelCard } from './level-card.tsx';
import { StepCard } from './step-card.tsx';
import type { CourseLevel } from './use-course-levels.ts';

export const moduleHeadingId = (moduleId: string): string => `module-${moduleId}`;

/** Returns the steps of a module, and whether the trainee has completed each one. */
export function useModuleSteps(module: ModuleIndexEntry) {
  const progress = useStore(useServices().progress);
  return listCountedSteps(progress, module).map((step) => ({
    id: step.id,
    isCompleted: isStepCompleted(progress, step),
  }));
}

/** Shows how many of a module's steps the trainee has completed. */
export function CompletionCount({ module }: { readonly module: ModuleIndexEntry }) {
  const { t } = useTranslation('app');
  const steps = useModuleSteps(module);
  const done = steps.filter(({ isCompleted }) => isCompleted).length;
  return <span className="course-count">{t('course.mastered', { done, all: steps.length })}</span>;
}

/** A module with its introduction, labs and check. During a search, it shows only the matching labs. */
export function ModuleSection(props: {
  readonly module: ModuleIndexEntry;
  readonly levels: readonly CourseLevel[];
  readonly isFiltered: boolean;
  readonly onArchiveChange: () => void;
}) {
  const { module, levels, isFiltered } = props;
  const titleId = moduleHeadingId(module.id);
  return (
    <section className="course-module" aria-labelledby={titleId}>
      <div className="course-module-head">
        <h2 id={titleId} tabIndex={-1}>
          {formatModuleTitle(module)}
        </h2>
        <CompletionCount module={module} />
      </div>
      {!isFiltered && <p className="course-lead">{localize(module.summary)}</p>}
      {!isFiltered && <StepCard step={getModuleStep(module, 'introduction')} />}
      <ol className="course-levels">
        {levels.map((level) => (
          <li key={level.id}>
            <LevelCard level={level} onArchiveChange={props.onArchiveChange} />
          </li>
        ))}
      </ol>
      {!isFiltered && <StepCard step={getModuleStep(module, 'check')} />}
    </section>
  );
}
