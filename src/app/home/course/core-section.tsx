import { useTranslation } from 'react-i18next';
import {
  coreParts,
  coreSteps,
  findNextCoreStep,
  followsCore,
  hasSeenFirstFailover,
} from '../../platform/progress/core-course.ts';
import { isStepCompleted } from '../../platform/progress/learning-path.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { ASSESSMENT_ROUTE } from '../../platform/routes/study-routes.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { useStepAction, useStepTitle } from '../../shell/continue-link.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { useCourseRoute } from '../../shell/use-course-route.ts';
import './core-section.css';

const PART_KEYS = ['basics', 'build', 'operate'] as const;

/** Lists the steps of the core course by part, and marks the completed ones and the next one. */
export function CoreSection() {
  const { t } = useTranslation('app');
  const progress = useStore(useServices().progress);
  const titleOf = useStepTitle();
  const actionFor = useStepAction();
  const courseRoute = useCourseRoute();
  const next = followsCore(progress) ? findNextCoreStep(progress) : null;
  const done = coreSteps.filter((step) => isStepCompleted(progress, step)).length;
  return (
    <section className="course-core" aria-labelledby="core-course">
      <header className="course-section-head">
        <div>
          <h2 id="core-course">{t('core.title')}</h2>
          <p className="course-lead">{t(done === coreSteps.length ? 'core.finished' : 'core.lead')}</p>
          {courseRoute === null && hasSeenFirstFailover(progress) && (
            <p className="course-lead">
              <a href={hrefOf(ASSESSMENT_ROUTE)}>{t('core.measure')}</a>
            </p>
          )}
        </div>
        <p className="course-count">{t('course.mastered', { done, all: coreSteps.length })}</p>
      </header>
      {courseRoute !== null && (
        <p className="app-notice">
          {t('title.notYourCourse')} <a href={hrefOf(courseRoute)}>{t('title.yourCourse')}</a>
        </p>
      )}
      <div className="course-core-parts">
        {PART_KEYS.map((key, index) => (
          <Card key={key}>
            <h3>{t(`core.part.${key}`)}</h3>
            <p className="course-count">{t('course.minutes', { minutes: coreParts[index]?.minutes })}</p>
            <ol>
              {coreParts[index]?.steps.map((step) => {
                const { href, onOpen } = actionFor(step);
                const isCompleted = isStepCompleted(progress, step);
                return (
                  <li key={step.id} data-completed={isCompleted}>
                    <a href={href} onClick={onOpen} aria-current={step === next ? 'step' : undefined}>
                      {titleOf(step)}
                    </a>
                    {isCompleted && <span className="u-hidden"> ({t('course.completed')})</span>}
                  </li>
                );
              })}
            </ol>
          </Card>
        ))}
      </div>
    </section>
  );
}
