import { useTranslation } from 'react-i18next';
import { classRoutes } from '#api';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { download, downloadText } from '../../../shell/download.ts';
import { MoreMenu } from '../controls/more-menu.tsx';
import { buildFindingsTable } from '../findings/findings-export.ts';
import { HistoryButton } from '../history/history-dialog.tsx';
import { UndeliveredGradesNotice } from '../lms/undelivered-grades.tsx';
import { useResultExport } from '../results/use-result-export.tsx';
import { formatCsv } from '../spreadsheet/csv.ts';
import type { CoursePageProps } from './course-page-props.ts';
import { GainSection } from './gain-section.tsx';
import {
  countPendingResults,
  createGradebookWorkbook,
  gradebookTableNames,
  gradebookTables,
} from './gradebook-export.ts';
import { GradebookTable } from './gradebook-table.tsx';
import { GradingRuleButton } from './grading-rule.tsx';
import { GradingUpgradeNotice } from './grading-upgrade.tsx';
import { OpenLabsNotice } from './open-labs-notice.tsx';
import { getActivityNames, ReviewSection } from './review-section.tsx';

/** The gradebook, with the grading rule, the exports and what to teach again. */
export function GradesPage({ gradebook, send }: CoursePageProps) {
  const { t } = useTranslation(['courses', 'grading']);
  const {
    id,
    settings: { title, course },
  } = gradebook.course;
  const about = course?.isLms ? 'grading:total.aboutLms' : 'grading:total.about';
  const [startExport, exportDialog] = useResultExport(classRoutes.getGradebook({ id }), countPendingResults);
  const csvExports = gradebookTableNames.map((name) => ({
    label: t(`export.${name}`),
    onAction: () =>
      startExport((results) =>
        downloadText(`${title} - ${t(`sheet.${name}`)}.csv`, formatCsv(gradebookTables[name](results))),
      ),
  }));
  const [startFindingsExport, findingsDialog] = useResultExport(
    classRoutes.getFindings({ id }),
    ({ pending }) => pending,
  );
  const findingsExport = {
    label: t('export.findings'),
    onAction: () =>
      startFindingsExport((findings) =>
        downloadText(
          `${title} - ${t('sheet.findings')}.csv`,
          formatCsv(buildFindingsTable(findings, getActivityNames(gradebook))),
        ),
      ),
  };
  return (
    <>
      <h1>{title}</h1>
      {course?.isLms && <UndeliveredGradesNotice classId={id} />}
      <h2 id="gradebook">{t('gradebook.title')}</h2>
      <GradingUpgradeNotice gradebook={gradebook} send={send} />
      <div className="class-tools">
        <ActionButton
          kind="primary"
          onPress={() =>
            startExport(async (results) => download(`${title}.xlsx`, await createGradebookWorkbook(results)))
          }
        >
          {t('export.xlsx')}
        </ActionButton>
        {!course?.isLms && <GradingRuleButton gradebook={gradebook} send={send} />}
        <HistoryButton classId={id} />
        <MoreMenu subject={t('gradebook.title')} actions={[...csvExports, findingsExport]} />
      </div>
      {exportDialog}
      {findingsDialog}
      {!course?.isLms && <OpenLabsNotice gradebook={gradebook} send={send} />}
      <GradebookTable courseId={id} activities={gradebook.activities} rows={gradebook.rows} send={send} />
      <p className="class-quiet">{t(course?.gradingVersion === 2 ? about : 'gradebook.totalHint')}</p>
      {gradebook.activities.some(({ assessment }) => assessment) && <GainSection gradebook={gradebook} />}
      <ReviewSection gradebook={gradebook} />
    </>
  );
}
