import type { AttemptResult, DeskOverview } from '#classroom';
import { lazyView } from '#ui';

/** The plot of a class's designs. Only a class that plays a challenge loads it. */
export const ClassDesigns = lazyView(async () => (await import('./class-design-plot.tsx')).ClassDesignPlot);

/** Returns the score of a desk's submitted design or finished year, or null if there is no verified one. */
export const findSubmittedScore = ({ row, doubt, attempts }: DeskOverview): AttemptResult['score'] =>
  doubt === null && row !== null && row.outcome !== 'running' ? (attempts.at(-1)?.score ?? null) : null;
