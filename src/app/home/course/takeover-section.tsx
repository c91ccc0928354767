import { levelIndex } from 'virtual:levels';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { isStepCompleted, type PathStep } from '../../platform/progress/learning-path.ts';
import {
  findFollowedTakeover,
  findNextTakeoverStep,
  type Takeover,
  takeovers,
} from '../../platform/progress/takeovers.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { DescribeClusterLink, StepLink, useStepAction, useStepTitle } from '../../shell/continue-link.tsx';
import { Card } from '../../shell/controls/card.tsx';
import './core-section.css';

const getMinutes = (step: PathStep): number =>
  levelIndex.find(({ id }) => id === step.id)?.course?.minutes ?? 0;

/** Offers a one-hour route for each generation to a trainee who is about to take over a cluster. */
export function TakeoverSection() {
  const { t } = useTranslation('app');
  return (
    <section className="course-core" aria-labelledby="takeover">
      <header className="course-section-head">
        <div>
          <h2 id="takeover">{t('takeover.title')}</h2>
          <p className="course-lead">{t('takeover.lead')}</p>
        </div>
      </header>
      <div className="course-core-parts">
        {takeovers.map((takeover) => (
          <TakeoverCard key={takeover.id} takeover={takeover} />
        ))}
      </div>
    </section>
  );
}

function TakeoverCard({ takeover }: { readonly takeover: Takeover }) {
  const { t } = useTranslation('app');
  const progress = useStore(useServices().progress);
  const titleOf = useStepTitle();
  const actionFor = useStepAction();
  const headingId = useId();
  const { id, steps } = takeover;
  const isFollowed = findFollowedTakeover(progress) === takeover;
  const next = findNextTakeoverStep(progress, takeover);
  const done = steps.filter((step) => isStepCompleted(progress, step)).length;
  const minutes = steps.reduce((sum, step) => sum + getMinutes(step), 0);
  return (
    <Card as="section" className="course-takeover" aria-labelledby={headingId}>
      <h3 id={headingId}>{t(`takeover.name.${id}`)}</h3>
      <p className="course-count">
        {t('course.minutes', { minutes })} · {t('course.mastered', { done, all: steps.length })}
      </p>
      <ol>
        {steps.map((step) => {
          const { href, onOpen } = actionFor(step);
          const isCompleted = isStepCompleted(progress, step);
          return (
            <li key={step.id} data-completed={isCompleted}>
              <div>
                <a
                  href={href}
                  onClick={onOpen}
                  aria-current={isFollowed && step === next ? 'step' : undefined}
                >
                  {t(`takeover.task.${step.task}`)}
                </a>
                {isCompleted && <span className="u-hidden"> ({t('course.completed')})</span>}
                <p className="course-line">
                  {titleOf(step)} · {t('course.minutes', { minutes: getMinutes(step) })}
                </p>
              </div>
            </li>
          );
        })}
      </ol>
      {next === null ? (
        <DescribeClusterLink takeover={takeover} />
      ) : (
        <StepLink step={next}>{t(isFollowed ? 'takeover.resume' : 'takeover.follow')}</StepLink>
      )}
    </Card>
  );
}
