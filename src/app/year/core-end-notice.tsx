import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { getYear } from '#domain';
import type { Session } from '#session';
import { useSessionValue } from '../game/use-frame.ts';
import { coreSteps, followsCore } from '../platform/progress/core-course.ts';
import { completeStep } from '../platform/progress/learning-path.ts';
import { useServices } from '../platform/services.ts';
import { useStore } from '../platform/store/external-store.ts';
import { ContinueLink } from '../shell/continue-link.tsx';

/** Completes the core course's last step when the first quarter has ended, and says so in that quarter's review. */
export function CoreEndNotice({ session }: { readonly session: Session }) {
  const { t } = useTranslation('year');
  const { progress } = useServices();
  const { quarter } = useSessionValue(session, getYear);
  const step = quarter > 1 ? coreSteps.find(({ id }) => id === session.level.id) : undefined;
  const isInCore = followsCore(useStore(progress));
  useEffect(() => {
    if (step !== undefined) void progress.change((current) => completeStep(current, step));
  }, [progress, step]);
  if (step === undefined || !isInCore || quarter > 2) return null;
  return (
    <div className="app-notice app-row">
      <p>{t('core.done')}</p>
      <ContinueLink afterId={step.id} />
    </div>
  );
}
