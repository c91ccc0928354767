import { useEffect } from 'react';
import { getYear } from '#domain';
import type { Session } from '#session';
import { useSessionValue } from '../game/use-frame.ts';
import { coreSteps, followsCore } from '../platform/progress/core-course.ts';
import { completeStep } from '../platform/progress/learning-path.ts';
import { useServices } from '../platform/services.ts';
import { useStore } from '../platform/store/external-store.ts';
import { ContinueLink } from '../shell/continue-link.tsx';
import { CourseMapLink } from '../shell/course-map-link.tsx';

/** Leaves a review. The review after the first quarter completes that step of the core course. */
export function FirstQuarterLink({ session }: { readonly session: Session }) {
  const { progress } = useServices();
  const { quarter } = useSessionValue(session, getYear);
  const step = quarter > 1 ? coreSteps.find(({ id }) => id === session.level.id) : undefined;
  const isInCore = followsCore(useStore(progress));
  useEffect(() => {
    if (step !== undefined) void progress.change((current) => completeStep(current, step));
  }, [progress, step]);
  return step !== undefined && isInCore ? <ContinueLink afterId={step.id} /> : <CourseMapLink />;
}
