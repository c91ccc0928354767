import type { DeskProgress } from '#classroom';
import type { DesignScores } from '#domain';
import { loadTranslations } from '#i18n';
import { lazyView } from '#ui';
import { formatDollars, formatDowntime } from '../shell/design-scores-text.ts';
import type { CellValue } from './spreadsheet/table.ts';

/** The plot of a class's designs. Only a class that plays a challenge loads it. */
export const ClassDesigns = lazyView(async () => {
  const [{ ClassDesignPlot }] = await Promise.all([
    import('./class-design-plot.tsx'),
    loadTranslations('challenge'),
  ]);
  return ClassDesignPlot;
});

export const describeDesign = ({ cost, downtimeMinutes }: DesignScores): string =>
  `${formatDollars(cost)} · ${formatDowntime(downtimeMinutes)}`;

/** The columns that an export has only if it contains a challenge. */
export const DESIGN_COLUMNS = ['cost', 'expectedDowntime'] as const;

export const toDesignCells = (
  row: DeskProgress | null,
): Record<(typeof DESIGN_COLUMNS)[number], CellValue> => ({
  cost: row?.design?.cost ?? '',
  expectedDowntime: row?.design?.downtimeMinutes ?? '',
});
