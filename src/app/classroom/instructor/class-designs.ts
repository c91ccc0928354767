import type { AttemptResult, DeskOverview } from '#classroom';
import { loadTranslations } from '#i18n';
import { lazyView } from '#ui';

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
