import type { TFunction } from 'i18next';
import type { ExamSessionOverview } from '#exam';
import { getCandidateStatus } from '#exam';
import { t as anyText } from '#i18n';
import { downloadText } from '../../shell/download.ts';
import { formatCsv } from '../results.ts';

/** Formats an exam session's results as CSV, with one row per candidate. */
export function formatExamResultsCsv(
  { candidates, clock }: ExamSessionOverview,
  t: TFunction<'class'>,
): string {
  const head = [
    ...(['name', 'state', 'done', 'extra'] as const).map((column) => t(`exam.col.${column}`)),
    t('exam.points'),
    t('exam.isPassed'),
    anyText('exam-session:csv.tasks'),
  ];
  const lines = candidates.map((one) => [
    one.name,
    t(`exam.state.${getCandidateStatus({ ...one, isAskedFor: false }, clock)}`),
    // A spreadsheet would read "1 / 16" as a date, so the number of tasks has its own column.
    one.done,
    one.now.extraMinutes,
    one.points ?? '',
    one.points === null ? '' : t(one.isPassed ? 'exam.yes' : 'exam.no'),
    one.tasks,
  ]);
  return formatCsv([head, ...lines]);
}

export function downloadExamResults(overview: ExamSessionOverview, t: TFunction<'class'>): void {
  downloadText(`${overview.facts.title}.csv`, formatExamResultsCsv(overview, t));
}
