import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { runIsOurs, takeRun } from '../game/hold-run.ts';
import { hrefOf } from '../routes/route.ts';
import { navigate } from '../routes/use-route.ts';
import { useServices } from '../services/services.ts';
import { NoticePage } from '../shell/notice-page.tsx';
import { readRun } from '../store/runs.ts';

/** Stands in for the room while another tab plays its run, and goes on with it as soon as that one lets go. */
export function OtherTab({ levelId, onFree }: { readonly levelId: string; readonly onFree: () => void }) {
  const { t } = useTranslation('app');
  const { keeper } = useServices();
  useEffect(() => {
    let isWanted = true;
    const follow = async () => {
      await runIsOurs(levelId);
      const run = await readRun(keeper, levelId);
      if (!isWanted) return;
      // To enter the room of a run that has ended is to begin a new one, for which nobody has asked.
      if (run === null || run.outcome === 'running') onFree();
      else navigate({ screen: 'debrief', levelId }, 'replace');
    };
    void follow();
    return () => {
      isWanted = false;
    };
  }, [keeper, levelId, onFree]);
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
            onClick={() => void takeRun(levelId)}
          >
            {t('otherTab.take')}
          </button>
          <a className="app-button" data-kind="quiet" href={hrefOf({ screen: 'course', unknown: null })}>
            {t('problem.toCourse')}
          </a>
        </>
      }
    >
      <p role="status">{t('otherTab.body')}</p>
    </NoticePage>
  );
}
