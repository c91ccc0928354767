import { useTranslation } from 'react-i18next';
import { describeSaveFileError } from '#content';
import { translate } from '#i18n';
import { ActionButton } from '../../shell/controls/button.tsx';
import { CourseMapLink } from '../../shell/course-map-link.tsx';
import { downloadJson } from '../../shell/download.ts';
import { NoticePage } from '../../shell/notice-page.tsx';
import type { SaveProblem } from '../run-request.ts';

/** Explains why a save cannot be opened. Offers to export it, or to archive it and restart the level. */
export function SaveErrorPage(props: {
  readonly levelId: string;
  readonly problem: SaveProblem;
  readonly onRestart: () => void;
}) {
  const { t } = useTranslation('app');
  return (
    <NoticePage
      tone="alarm"
      title={t('problem.title')}
      actions={
        <>
          <ActionButton
            kind="primary"
            onPress={() => downloadJson(`${props.levelId}-damaged.json`, props.problem.save ?? null)}
          >
            {t('problem.export')}
          </ActionButton>
          <ActionButton onPress={props.onRestart}>{t('problem.startAnew')}</ActionButton>
          <CourseMapLink />
        </>
      }
    >
      <p className="notice-problem" role="alert">
        {t('problem.body', { problem: describeSaveFileError(props.problem.error, translate) })}
      </p>
      <p>{t('problem.kept')}</p>
    </NoticePage>
  );
}
