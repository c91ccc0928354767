import type { Statechart } from './statechart.ts';
import generated from './statecharts.generated.json' with { type: 'json' };

/** The diagrams by machine ID. `scripts/make-statecharts.ts` generates them from the machines. */
export const statecharts = generated as unknown as Readonly<Record<string, Statechart>>;
