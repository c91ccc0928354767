import { type DeskProgress, OWN_DESIGN, type YearSettings } from '#classroom';
import { YEAR_MS } from '#domain';
import { t } from '#i18n';
import { formatDollars, formatMinutes } from '../../../shell/design-scores-text.ts';
import { formatYesNo } from '../../trainee/grade-text.ts';
import type { CellValue } from '../spreadsheet/table.ts';

/** The columns that an export has only if it contains a year. */
export const YEAR_COLUMNS = ['yearDowntime', 'yearTarget', 'yearComplete', 'money', 'relaxed'] as const;

export function toYearCells(
  row: DeskProgress | null,
): Partial<Record<(typeof YEAR_COLUMNS)[number], CellValue>> {
  if (row?.year === undefined) return {};
  const { downtimeMinutes, targetMinutes, money, isRelaxed } = row.year;
  return {
    yearDowntime: downtimeMinutes,
    yearTarget: targetMinutes,
    yearComplete: formatYesNo(row.now >= YEAR_MS),
    money,
    relaxed: formatYesNo(isRelaxed),
  };
}

/** Says how far a year got, because the downtime of a shorter one cannot be compared with the target. */
export function formatYearStage({ year, outcome, now }: DeskProgress): string {
  const quarter = year?.quarter ?? 1;
  if (outcome === 'running') return t('class:years.quarter', { quarter });
  return now < YEAR_MS ? t('class:years.canceled', { quarter }) : t('class:years.complete');
}

export const formatYearDowntime = ({ year }: DeskProgress): string =>
  year === undefined
    ? ''
    : t('class:years.downtime', { minutes: formatMinutes(year.downtimeMinutes), target: year.targetMinutes });

export function describeYear(row: DeskProgress): string {
  const { money = 0, isRelaxed = false } = row.year ?? {};
  const facts = [
    formatYearStage(row),
    t('class:years.downtimeLabel', { downtime: formatYearDowntime(row) }),
    t('class:years.money', { money: formatDollars(money) }),
    isRelaxed && t('class:years.relaxed'),
  ];
  return facts.filter(Boolean).join(' · ');
}

export const formatYearDesign = ({ design }: Pick<YearSettings, 'design'>): string =>
  design === OWN_DESIGN ? t('class:years.ownDesigns') : t('class:years.referenceId', { design });
