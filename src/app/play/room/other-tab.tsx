import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { waitForRunLock } from '../../game/active-game.ts';
import { getRunActor } from '../../game/run-actor.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { readCurrentRun } from '../../platform/store/runs.ts';
import { CourseMapLink } from '../../shell/course-map-link.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';

/** Shown while the run is open in another tab. Resumes the run here when that tab releases it. */
export function OpenInOtherTabNotice({
  levelId,
  onLockAcquired: onFree,
}: {
  readonly levelId: string;
  readonly onLockAcquired: () => void;
}) {
  const { t } = useTranslation('app');
  const services = useServices();
  useEffect(() => {
    let isActive = true;
    const resumeWhenReleased = async () => {
      await waitForRunLock(services, { mode: 'solo', key: levelId });
      const run = await readCurrentRun(services.storage, levelId);
      if (!isActive) return;
      // Opening a level whose run has ended would start a new run, so show the debrief instead.
      if (run === null || run.outcome === 'running') onFree();
      else navigate({ screen: 'debrief', levelId }, 'replace');
    };
    void resumeWhenReleased();
    return () => {
      isActive = false;
    };
  }, [services, levelId, onFree]);
  return (
    <NoticePage
      tone="warning"
      title={t('otherTab.title')}
      actions={
        <>
          <button
            type="button"
            className="app-button"
            data-kind="primary"
            onClick={() => getRunActor(services).getSnapshot().context.locks.insist()}
          >
            {t('otherTab.take')}
          </button>
          <CourseMapLink />
        </>
      }
    >
      <p role="status">{t('otherTab.body')}</p>
    </NoticePage>
  );
}
