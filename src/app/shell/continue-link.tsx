import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { getStepRoute, moveToStep, type PathStep, selectSteps } from '../platform/progress/learning-path.ts';
import { findRoutePosition, type RoutePosition } from '../platform/progress/learning-routes.ts';
import type { Takeover } from '../platform/progress/takeovers.ts';
import { courseRoute, LIBRARY_ID } from '../platform/routes/course-routes.ts';
import { canOpenRoute, readLmsPackage } from '../platform/routes/page-host.ts';
import { hrefOf } from '../platform/routes/route.ts';
import { useServices } from '../platform/services.ts';
import { useStore } from '../platform/store/external-store.ts';
import { LinkButton } from './controls/button.tsx';
import { useLevelTitleLookup } from './level-title.ts';
import { localize } from './module-title.ts';

/** Returns the trainee's route, and their next step or the one after `afterId`, if they can open it. */
export function useRoutePosition(afterId?: string): RoutePosition {
  const lmsPackage = readLmsPackage();
  const steps = lmsPackage === null ? undefined : selectSteps(lmsPackage.outline?.steps);
  const { route, next } = findRoutePosition(useStore(useServices().progress), afterId, steps);
  return { route, next: next !== null && canOpenRoute(getStepRoute(next)) ? next : null };
}

export const useNextStep = (afterId?: string): PathStep | null => useRoutePosition(afterId).next;

/** Names a step's position in the core course or a takeover. Null unless the trainee follows one there. */
export function useShortCoursePosition(stepId: string): string | null {
  const { t } = useTranslation('app');
  const { kind, parts } = useRoutePosition(stepId).route;
  const steps = parts.flatMap((part) => part.steps);
  const number = steps.findIndex(({ id }) => id === stepId) + 1;
  return kind === 'track' ? null : t(`${kind}.position`, { number, all: steps.length });
}

interface StepLinkProps {
  readonly step: PathStep;
  readonly kind?: 'primary' | 'quiet' | undefined;
  readonly className?: string;
  /** Replaces the default label, which names the step. */
  readonly children?: ReactNode;
}

/** An introduction in the core course, or the one that follows the first lab, does not begin a module. */
const getLabelKey = ({ kind, module, isCore }: PathStep) =>
  kind === 'introduction' && (isCore || module.number === 1) ? 'firstIntroduction' : kind;

/** Returns a function that gives a step's label and URL. `onOpen` makes the step the trainee's position. */
export function useStepAction() {
  const { t } = useTranslation('app');
  const { progress } = useServices();
  const textsOf = useLevelTitleLookup();
  return (step: PathStep) => ({
    label: t(`next.continue.${getLabelKey(step)}`, {
      title: textsOf(step.id).title,
      number: step.module.number,
    }),
    href: hrefOf(getStepRoute(step)),
    onOpen: () => void progress.change((current) => moveToStep(current, step)),
  });
}

/** Opens a step and makes it the trainee's position on the path. */
export function StepLink({ step, kind, className, children }: StepLinkProps) {
  const { label, href, onOpen } = useStepAction()(step);
  return (
    <LinkButton className={className} kind={kind} href={href} onClick={onOpen}>
      {children ?? label}
    </LinkButton>
  );
}

/** Ends a takeover: opens the form for the trainee's own cluster, preset to the takeover's generation. */
export function DescribeClusterLink({
  takeover,
  children,
  ...props
}: Omit<StepLinkProps, 'step'> & { readonly takeover: Takeover }) {
  const { t } = useTranslation('app');
  return (
    <LinkButton {...props} href={hrefOf({ screen: 'describe-cluster', source: takeover.template })}>
      {children ?? t('takeover.describe')}
    </LinkButton>
  );
}

/** Links to the step that follows `afterId`, if there is one. The core course ends with a choice of tracks. */
export function ContinueLink({
  afterId,
  ...props
}: Omit<StepLinkProps, 'step'> & { readonly afterId: string }) {
  const { t } = useTranslation('app');
  const { route, next } = useRoutePosition(afterId);
  if (next !== null) return <StepLink step={next} {...props} />;
  if (route.kind === 'takeover') return <DescribeClusterLink takeover={route.takeover} {...props} />;
  if (route.kind === 'track') return null;
  return (
    <LinkButton {...props} href={hrefOf(courseRoute(LIBRARY_ID))}>
      {props.children ?? t('next.chooseTrack')}
    </LinkButton>
  );
}

/** Returns a function that names a step. */
export function useStepTitle(): (step: PathStep) => string {
  const { t } = useTranslation('app');
  const textsOf = useLevelTitleLookup();
  return ({ id, kind, module }) =>
    kind === 'lab' ? textsOf(id).title : t(`next.step.${kind}`, { title: localize(module.title) });
}
