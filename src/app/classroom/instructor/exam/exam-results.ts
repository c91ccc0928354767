import type { TFunction } from 'i18next';
import type { ExamSessionOverview } from '#exam';
import { getCandidateStatus } from '#exam';
import { downloadText } from '../../../shell/download.ts';
import { formatCsv } from '../spreadsheet/csv.ts';

/** Formats an exam session's results as CSV, with one row per candidate. */
export function formatExamResultsCsv(
  { candidates, clock, facts }: ExamSessionOverview,
  t: TFunction<['class', 'exam-session']>,
): string {
  const head = [
    ...(['name', 'state', 'done', 'extra'] as const).map((column) => t(`exam.col.${column}`)),
    t('exam.points'),
    t('exam.isPassed'),
    t('exam-session:csv.tasks'),
  ];
  const lines = candidates.map((one) => [
    one.name,
    t(`exam.state.${getCandidateStatus({ ...one, isAskedFor: false }, clock)}`),
    one.done,
    one.now.extraMinutes,
    one.points ?? '',
    one.points === null || facts.exam.assessment ? '' : t(one.isPassed ? 'exam.yes' : 'exam.no'),
    one.tasks,
  ]);
  return formatCsv([head, ...lines]);
}

export function downloadExamResults(
  overview: ExamSessionOverview,
  t: TFunction<['class', 'exam-session']>,
): void {
  downloadText(`${overview.facts.title}.csv`, formatExamResultsCsv(overview, t));
}
