import { useTranslation } from 'react-i18next';
import { describeSaveFileError } from '#content';
import { translate } from '#i18n';
import { ActionButton } from '../../shell/controls/button.tsx';
import { CourseMapLink } from '../../shell/course-map-link.tsx';
import { downloadJson } from '../../shell/download.ts';
import { NoticePage } from '../../shell/notice-page.tsx';
import type { ModeId } from '../modes.ts';
import { toDamagedRunSource } from '../reported-run.ts';
import type { SaveProblem } from '../run-request.ts';

/** Explains why a save cannot be opened. Offers to export it, or to archive it and restart the level. */
export function SaveErrorPage(props: {
  readonly levelId: string;
  readonly mode: ModeId;
  readonly problem: SaveProblem;
  readonly onRestart: () => void;
}) {
  const { t } = useTranslation('app');
  const { error, save } = props.problem;
  return (
    <NoticePage
      tone="alarm"
      title={t('problem.title')}
      problem={{ error: `Save error: ${JSON.stringify(error)}`, run: toDamagedRunSource(props.mode, save) }}
      actions={
        <>
          <ActionButton
            kind="primary"
            onPress={() => downloadJson(`${props.levelId}-damaged.json`, save ?? null)}
          >
            {t('problem.export')}
          </ActionButton>
          <ActionButton onPress={props.onRestart}>{t('problem.startAnew')}</ActionButton>
          <CourseMapLink />
        </>
      }
    >
      <p className="notice-problem" role="alert">
        {t('problem.body', { problem: describeSaveFileError(error, translate) })}
      </p>
      <p>{t('problem.kept')}</p>
    </NoticePage>
  );
}
