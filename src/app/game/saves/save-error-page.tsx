import { useTranslation } from 'react-i18next';
import { describeSaveFileError } from '#content';
import { translate } from '#i18n';
import type { SaveError } from '#session';
import { useServices } from '../../platform/services.ts';
import { CourseMapLink } from '../../shell/course-map-link.tsx';
import { downloadJson } from '../../shell/download.ts';
import { NoticePage } from '../../shell/notice-page.tsx';
import { closeAndArchiveRun } from '../active-game.ts';

/** Explains why a save cannot be opened. Offers to export it, or to archive it and restart the level. */
export function SaveErrorPage(props: {
  readonly levelId: string;
  readonly error: SaveError;
  readonly save: unknown;
  readonly onRestart: () => void;
}) {
  const { t } = useTranslation('app');
  const services = useServices();
  return (
    <NoticePage
      tone="alarm"
      title={t('problem.title')}
      actions={
        <>
          <button
            type="button"
            className="app-button"
            data-kind="primary"
            onClick={() => downloadJson(`${props.levelId}-damaged.json`, props.save ?? null)}
          >
            {t('problem.export')}
          </button>
          <button
            type="button"
            className="app-button"
            onClick={() => void closeAndArchiveRun(services, props.levelId).then(props.onRestart)}
          >
            {t('problem.startAnew')}
          </button>
          <CourseMapLink />
        </>
      }
    >
      <p className="notice-problem" role="alert">
        {t('problem.body', { problem: describeSaveFileError(props.error, translate) })}
      </p>
      <p>{t('problem.kept')}</p>
    </NoticePage>
  );
}
