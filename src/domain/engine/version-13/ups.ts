import { deliverStatechartEvent } from '../../core/chart-runner.ts';
import { upsChartId } from '../../core/charts.ts';
import type { Cause } from '../../core/domain-event.ts';
import { rows } from '../../core/tables.ts';
import { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { upsMachineSpec } from '../../hardware/power/ups-actions.ts';

/** Version 12 had no UPS statechart, and addressed the end of a battery's runtime to a handler. */
export function migrateUpss(old: World): World {
  let world = { ...old, queue: old.queue.filter(({ to }) => to !== 'batteries') } as World;
  for (const { id, battery } of rows(old, 'device')) {
    if (battery === undefined) continue;
    const timer = old.queue.find(({ to, timerId }) => to === 'batteries' && timerId === id);
    const tx = new Tx(world, (timer?.cause ?? { kind: 'start' }) as Cause);
    const value = battery.state === 'off' ? 'off' : { [battery.state]: 'normal' };
    tx.setChart(upsChartId(id), { machine: 'ups', value, context: {} });
    // This restarts the timer of a UPS that is on battery.
    deliverStatechartEvent(tx, upsChartId(id), upsMachineSpec, { type: 'LOAD_CHANGED' });
    world = tx.world;
  }
  return world;
}
