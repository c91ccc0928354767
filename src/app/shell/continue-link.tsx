import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { coreSteps, findNextCoreStep, followsCore } from '../platform/progress/core-course.ts';
import {
  findNextStep,
  getStepRoute,
  moveToStep,
  type PathStep,
  selectSteps,
} from '../platform/progress/learning-path.ts';
import { findFollowedTakeover, findNextTakeoverStep, type Takeover } from '../platform/progress/takeovers.ts';
import { canOpenRoute, readLmsPackage } from '../platform/routes/page-host.ts';
import { hrefOf } from '../platform/routes/route.ts';
import { useServices } from '../platform/services.ts';
import { useStore } from '../platform/store/external-store.ts';
import { LinkButton } from './controls/button.tsx';
import { useLevelTitleLookup } from './level-title.ts';
import { localize } from './module-title.ts';

/** Whether the core course determines the next step. A SCORM package always follows its own order. */
export const useCore = (afterId?: string): boolean =>
  followsCore(useStore(useServices().progress), afterId) && readLmsPackage() === null;

/** Returns the takeover that determines the next step, if any. */
export function useTakeover(afterId?: string): Takeover | undefined {
  const progress = useStore(useServices().progress);
  return readLmsPackage() === null ? findFollowedTakeover(progress, afterId) : undefined;
}

/** Returns the trainee's next step, or the one after `afterId`. Null if there is none that they can open. */
export function useNextStep(afterId?: string): PathStep | null {
  const progress = useStore(useServices().progress);
  const steps = selectSteps(readLmsPackage()?.outline?.steps);
  const takeover = useTakeover(afterId);
  const isInCore = useCore(afterId);
  if (takeover !== undefined) return findNextTakeoverStep(progress, takeover, afterId);
  const step = isInCore ? findNextCoreStep(progress, afterId) : findNextStep(progress, afterId, steps);
  return step !== null && canOpenRoute(getStepRoute(step)) ? step : null;
}

/** Names a step's position in the core course or a takeover. Null unless the trainee follows one there. */
export function useShortCoursePosition(stepId: string): string | null {
  const { t } = useTranslation('app');
  const takeover = useTakeover(stepId);
  const steps = takeover?.steps ?? coreSteps;
  const position = { number: steps.findIndex(({ id }) => id === stepId) + 1, all: steps.length };
  if (useCore(stepId)) return t('core.position', position);
  return takeover === undefined ? null : t('takeover.position', position);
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
  const step = useNextStep(afterId);
  const { t } = useTranslation('app');
  const takeover = useTakeover(afterId);
  const isInCore = useCore(afterId);
  if (takeover !== undefined && step === null) return <DescribeClusterLink takeover={takeover} {...props} />;
  if (isInCore && step === null)
    return (
      <LinkButton {...props} href={hrefOf({ screen: 'course', unknown: null })}>
        {props.children ?? t('next.chooseTrack')}
      </LinkButton>
    );
  return step && <StepLink step={step} {...props} />;
}

/** Returns a function that names a step. */
export function useStepTitle(): (step: PathStep) => string {
  const { t } = useTranslation('app');
  const textsOf = useLevelTitleLookup();
  return ({ id, kind, module }) =>
    kind === 'lab' ? textsOf(id).title : t(`next.step.${kind}`, { title: localize(module.title) });
}
