import type { TFunction } from 'i18next';
import type { HeldOverview } from '#exam';
import { stateOf } from '#exam';
import { downloadText } from '../../shell/download.ts';
import { tableText } from '../results.ts';

/** Formats an exam session's results as CSV, with one row per candidate. */
export function examResultsOf({ candidates, clock }: HeldOverview, t: TFunction<'class'>): string {
  const head = [
    ...(['name', 'state', 'done', 'extra'] as const).map((column) => t(`exam.col.${column}`)),
    t('exam.points'),
    t('exam.isPassed'),
  ];
  const lines = candidates.map((one) => [
    one.name,
    t(`exam.state.${stateOf({ ...one, isAskedFor: false }, clock)}`),
    `${one.done} / ${one.tasks}`,
    one.now.extraMinutes,
    one.points ?? '',
    one.points === null ? '' : t(one.isPassed ? 'exam.yes' : 'exam.no'),
  ]);
  return tableText([head, ...lines]);
}

export function downloadExamResults(now: HeldOverview, t: TFunction<'class'>): void {
  downloadText(`${now.facts.title}.csv`, examResultsOf(now, t));
}
