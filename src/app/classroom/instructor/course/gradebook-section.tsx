import { useTranslation } from 'react-i18next';
import { type Gradebook, gradingRules } from '#classroom';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { download, downloadText } from '../../../shell/download.ts';
import { HistoryButton } from '../history/history-dialog.tsx';
import type { SendChange } from '../instructor-api.ts';
import { formatCsv } from '../spreadsheet/csv.ts';
import { createGradebookWorkbook, gradebookTableNames, gradebookTables } from './gradebook-export.ts';
import { GradebookTable } from './gradebook-table.tsx';
import { GradingUpgradeNotice } from './grading-upgrade.tsx';

/** The gradebook, with the grading rule and the exports. */
export function GradebookSection({
  gradebook,
  send,
}: {
  readonly gradebook: Gradebook;
  readonly send: SendChange;
}) {
  const { t } = useTranslation(['courses', 'grading']);
  const {
    id,
    settings: { title, course },
  } = gradebook.course;
  const about = course?.isLms ? 'grading:total.aboutLms' : 'grading:total.about';
  return (
    <>
      <h2 id="gradebook" tabIndex={-1}>
        {t('gradebook.title')}
      </h2>
      <GradingUpgradeNotice gradebook={gradebook} send={send} />
      <div className="class-tools">
        {!course?.isLms && (
          <SelectField
            label={t('gradebook.rule')}
            isInline
            value={course?.rule}
            options={gradingRules.map((rule) => ({ id: rule, label: t(`rules.${rule}`) }))}
            onChange={(rule) => void send('POST', `courses/${id}`, { rule })}
          />
        )}
        <ActionButton
          size="small"
          onPress={() =>
            void createGradebookWorkbook(gradebook).then((file) => download(`${title}.xlsx`, file))
          }
        >
          {t('export.xlsx')}
        </ActionButton>
        {gradebookTableNames.map((name) => (
          <ActionButton
            size="small"
            key={name}
            onPress={() =>
              downloadText(
                `${title} - ${t(`sheet.${name}`)}.csv`,
                formatCsv(gradebookTables[name](gradebook)),
              )
            }
          >
            {t(`export.${name}`)}
          </ActionButton>
        ))}
        <HistoryButton classId={id} />
      </div>
      <GradebookTable activities={gradebook.activities} rows={gradebook.rows} send={send} />
      <p className="class-quiet">{t(course?.gradingVersion === 2 ? about : 'gradebook.totalHint')}</p>
    </>
  );
}
