import { useTranslation } from 'react-i18next';
import { coreParts, hasSeenFirstFailover } from '../../platform/progress/core-course.ts';
import { findLevel, formatLabNumber } from '../../platform/progress/course-order.ts';
import { isStepCompleted, type PathStep } from '../../platform/progress/learning-path.ts';
import {
  getRouteProgress,
  type LearningRoute,
  type RoutePosition,
} from '../../platform/progress/learning-routes.ts';
import { getLevelProgress } from '../../platform/progress/progress.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { ASSESSMENT_ROUTE, CURRENT_EXAM, readinessRoute } from '../../platform/routes/study-routes.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { DescribeClusterLink, StepLink, useStepAction, useStepTitle } from '../../shell/continue-link.tsx';
import { LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { MedalBadge } from '../../shell/medal-badge.tsx';
import { formatModuleTitle } from '../../shell/module-title.ts';
import { LabMark } from './level-card.tsx';
import { describeRoute } from './route-list.tsx';
import './route-section.css';

const CORE_PART_KEYS = ['basics', 'build', 'operate'] as const;

/** Lists a route's steps by part, and opens the part with the next step. Selecting a step follows the route. */
export function RouteSection(props: {
  readonly route: LearningRoute;
  readonly position: RoutePosition;
  /** Whether the trainee has an instructor's course, which has its own pretest. */
  readonly isInClass: boolean;
}) {
  const { t } = useTranslation('app');
  const { route, position } = props;
  const progress = useStore(useServices().progress);
  const { title, lead } = describeRoute(route);
  const { done, all, firstOpen } = getRouteProgress(progress, route.parts);
  const isFollowed = route === position.route;
  const next = isFollowed ? position.next : null;
  const openId = (next ?? firstOpen ?? route.parts[0]?.steps[0])?.id;
  return (
    <section className="course-route" aria-labelledby="route-title">
      <header className="course-section-head">
        <div>
          <h2 id="route-title">{title}</h2>
          <p className="course-lead">{lead}</p>
          {route.kind === 'core' && !props.isInClass && hasSeenFirstFailover(progress) && (
            <a href={hrefOf(ASSESSMENT_ROUTE)}>{t('core.measure')}</a>
          )}
        </div>
        <div className="app-row">
          <p className="course-count">{t('course.mastered', { done, all })}</p>
          {route.kind === 'track' && route.track === 'current' && (
            <LinkButton href={hrefOf(readinessRoute(CURRENT_EXAM))}>{t('track.serverPlus')}</LinkButton>
          )}
          {!isFollowed && firstOpen && (
            <StepLink step={firstOpen} kind="primary">
              {t(route.kind === 'track' ? 'track.follow' : 'course.follow')}
            </StepLink>
          )}
          {!isFollowed && !firstOpen && route.kind === 'takeover' && (
            <DescribeClusterLink takeover={route.takeover} />
          )}
        </div>
      </header>
      {route.parts.map((part, index) => {
        const count = getRouteProgress(progress, [part]);
        const key = route.kind === 'core' ? CORE_PART_KEYS[index] : undefined;
        const name = part.module
          ? formatModuleTitle(part.module)
          : t(key ? `core.part.${key}` : 'takeover.title');
        return (
          <Card as="details" key={name} open={part.steps.some(({ id }) => id === openId)}>
            <summary>
              <strong>{name}</strong>{' '}
              <span className="course-count">
                {key && `${t('course.minutes', { minutes: coreParts[index]?.minutes })} · `}
                {t('course.mastered', { done: count.done, all: count.all })}
              </span>
            </summary>
            <ol>
              {part.steps.map((step) => (
                <StepRow key={step.id} step={step} isNext={step.id === next?.id} />
              ))}
            </ol>
          </Card>
        );
      })}
    </section>
  );
}

function StepRow({ step, isNext }: { readonly step: PathStep; readonly isNext: boolean }) {
  const { t } = useTranslation('app');
  const progress = useStore(useServices().progress);
  const { href, onOpen } = useStepAction()(step);
  const title = useStepTitle()(step);
  const isCompleted = isStepCompleted(progress, step);
  const { wins, medal } = getLevelProgress(progress, step.id);
  const titleId = `step-${step.id}`;
  // The short routes take labs from several modules, so their lab numbers would jump.
  const number = step.isCore || step.task ? null : formatLabNumber(step.id);
  return (
    <li data-completed={isCompleted}>
      <div>
        <a id={titleId} href={href} onClick={onOpen} aria-current={isNext ? 'step' : undefined}>
          {step.task ? t(`takeover.task.${step.task}`) : [number, title].join(' ').trim()}
        </a>
        {isCompleted && <span className="u-hidden"> ({t('course.completed')})</span>}
        {step.task && (
          <p className="course-line">
            {title} · {t('course.minutes', { minutes: findLevel(step.id)?.course?.minutes })}
          </p>
        )}
      </div>
      {wins > 0 && (
        <p className="course-step-result">
          <MedalBadge medal={medal} />
          <LabMark levelId={step.id} titleId={titleId} />
        </p>
      )}
    </li>
  );
}
