import {
  type AttemptResult,
  type DeskProgress,
  type Grade,
  getLabActivity,
  getScoreKind,
  type LabFlags,
} from '#classroom';
import { formatClock, formatNumber, t } from '#i18n';
import type { LevelActivity } from '#session';
import { formatDesignScores } from '../../../shell/design-scores-text.ts';
import { USER_MS_PER_MINUTE } from '../../../shell/user-minutes.ts';
import type { CellValue } from '../spreadsheet/table.ts';
import { describeYear, toYearCells, YEAR_COLUMNS } from './year-results.ts';

const DESIGN_COLUMNS = ['cost', 'expectedDowntime'] as const;

export type ScoreColumn = (typeof DESIGN_COLUMNS | typeof YEAR_COLUMNS)[number];

/** How the attempt list and the exports present one kind of score. */
interface ResultFormat {
  /** Lists the columns that an export has only if it contains this kind of score. */
  listColumns(): readonly { readonly id: ScoreColumn; readonly heading: string }[];
  toCells(row: DeskProgress): Partial<Record<ScoreColumn, CellValue>>;
  /** Describes a scored attempt in full. */
  describe(row: DeskProgress, result: AttemptResult): string;
  /** Summarizes an attempt for an export. `row` is null if the attempt has no score. */
  summarize(row: DeskProgress | null, result: AttemptResult, status: string): string;
}

const downtime: ResultFormat = {
  listColumns: () => [],
  toCells: () => ({}),
  describe: ({ lostUserMs, now }, { faults, hints }) =>
    t('class:attempts.details', {
      lost: formatNumber(lostUserMs / USER_MS_PER_MINUTE),
      time: formatClock(now),
      faults,
      hints,
    }),
  summarize: (row, { attempt, faults }, status) =>
    t('class:attempts.summary', {
      attempt,
      status,
      lost: row ? Math.round(row.lostUserMs / USER_MS_PER_MINUTE) : '–',
      faults,
    }),
};

const design: ResultFormat = {
  listColumns: () => DESIGN_COLUMNS.map((id) => ({ id, heading: t(`class:designs.column.${id}`) })),
  toCells: (row) => ({ cost: row.design?.cost ?? '', expectedDowntime: row.design?.downtimeMinutes ?? '' }),
  describe: (row, { hints }) =>
    t('class:designs.details', {
      design: row.design ? formatDesignScores(row.design) : t('class:designs.untested'),
      hints,
    }),
  summarize: (row, { attempt }, status) =>
    t('class:designs.summary', {
      attempt,
      status,
      design: row?.design ? formatDesignScores(row.design) : '–',
    }),
};

const year: ResultFormat = {
  listColumns: () => YEAR_COLUMNS.map((id) => ({ id, heading: t(`class:years.column.${id}`) })),
  toCells: toYearCells,
  describe: describeYear,
  summarize: (row, result, status) =>
    row === null
      ? downtime.summarize(row, result, status)
      : t('class:years.summary', { attempt: result.attempt, status, year: describeYear(row) }),
};

/** The order of the keys is the order of the columns. */
const resultFormats = { downtime, design, year } satisfies Record<LevelActivity['score'], ResultFormat>;

export const getResultFormat = (row: DeskProgress | null): ResultFormat => resultFormats[getScoreKind(row)];

/** A missing grade is an empty cell, and a pending one is text, so that neither is taken for a number. */
export const toGradeCell = ({ percent, isResultPending }: Grade): CellValue =>
  isResultPending ? t('grading:pending.value') : (percent ?? '');

/** Lists the columns that an export of these labs adds to the common ones. */
export const listScoreColumns = (labs: readonly LabFlags[]) =>
  Object.entries(resultFormats)
    .filter(([score]) => labs.some((lab) => getLabActivity(lab).score === score))
    .flatMap(([, format]) => format.listColumns());
