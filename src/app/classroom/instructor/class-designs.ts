import type { AttemptResult, DeskOverview, DeskProgress } from '#classroom';
import { loadTranslations } from '#i18n';
import { lazyView } from '#ui';
import type { CellValue } from './spreadsheet/table.ts';

/** The plot of a class's designs. Only a class that plays a challenge loads it. */
export const ClassDesigns = lazyView(async () => {
  const [{ ClassDesignPlot }] = await Promise.all([
    import('./class-design-plot.tsx'),
    loadTranslations('challenge'),
  ]);
  return ClassDesignPlot;
});

/** Returns the score of a desk's submitted design or finished year, or null if there is no verified one. */
export const findSubmittedScore = ({ row, doubt, attempts }: DeskOverview): AttemptResult['score'] =>
  doubt === null && row !== null && row.outcome !== 'running' ? (attempts.at(-1)?.score ?? null) : null;

/** The columns that an export has only if it contains a challenge. */
export const DESIGN_COLUMNS = ['cost', 'expectedDowntime'] as const;

export const toDesignCells = (
  row: DeskProgress | null,
): Record<(typeof DESIGN_COLUMNS)[number], CellValue> => ({
  cost: row?.design?.cost ?? '',
  expectedDowntime: row?.design?.downtimeMinutes ?? '',
});
