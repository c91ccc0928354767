import { deliverStatechartEvent, spawnStatechart } from '../../core/chart-runner.ts';
import { chartStatePath, upsChartId } from '../../core/charts.ts';
import { assertDefined } from '../../core/checks.ts';
import type { Cause } from '../../core/domain-event.ts';
import type { DeviceId } from '../../core/ids.ts';
import type { MachineActionHandler, MachineSpec } from '../../core/machine-spec.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { hasInputPower } from '../devices.ts';
import type { Battery, Device } from '../world.ts';
import { getBatteryChargeMs, getRuntimePercent, getUpsRuntimeMs } from './batteries.ts';
import { settleOverloads } from './overloads.ts';
import { type UpsFacts, upsMachine } from './ups-machine.ts';

/** The time for which a UPS on battery carries an overload (HW-39). */
const OVERLOAD_MS = 4_000;

const getUps = (world: World, chartId: string): Device =>
  assertDefined(world.entities.device[chartId.slice('ups:'.length) as DeviceId]);

const getChargeMs = (world: World, { battery }: Device): number =>
  getBatteryChargeMs(assertDefined(battery), world.now);

const setBatteryState =
  (state: Battery['state']): MachineActionHandler =>
  (tx, chartId) => {
    const ups = getUps(tx.world, chartId);
    const runtimePercent = state === 'onBattery' ? getRuntimePercent(tx.world, ups) : 100;
    const battery = {
      state,
      capacityMs: assertDefined(ups.battery).capacityMs,
      chargeMs: getChargeMs(tx.world, ups),
      since: tx.world.now,
      ...(runtimePercent === 100 ? {} : { runtimePercent }),
    };
    tx.patch('device', ups.id, { battery });
  };

function reportInputRestored(tx: Tx, chartId: string): void {
  const { id, name } = getUps(tx.world, chartId);
  tx.emit('ups.powerRestored', id, { device: name });
}

const reportShutdown =
  (type: 'ups.depleted' | 'ups.overloadShutdown'): MachineActionHandler =>
  (tx, chartId) => {
    const { id, name } = getUps(tx.world, chartId);
    tx.emit(type, id, { device: name }, 'error');
  };

export const upsMachineSpec: MachineSpec = {
  machine: upsMachine,
  facts(world, chartId): UpsFacts {
    const { id, broken, siteDown, overloaded } = getUps(world, chartId);
    const input = hasInputPower(world, id) ? 'live' : 'dead';
    return { input: broken || siteDown === true ? 'failed' : input, isOverloaded: overloaded === true };
  },
  effects: {
    stop: setBatteryState('off'),
    charge: setBatteryState('online'),
    discharge: setBatteryState('onBattery'),
    reportInputLost(tx, chartId) {
      const ups = getUps(tx.world, chartId);
      const minutes = Math.floor((getUpsRuntimeMs(tx.world, ups) ?? 0) / 60_000);
      tx.emit('ups.onBattery', ups.id, { device: ups.name, minutes }, 'warning');
    },
    reportInputRestored,
    reportRestart(tx, chartId) {
      if (getChargeMs(tx.world, getUps(tx.world, chartId)) === 0) reportInputRestored(tx, chartId);
    },
    reportDepleted: reportShutdown('ups.depleted'),
    reportOverloadShutdown: reportShutdown('ups.overloadShutdown'),
  },
  delays: {
    runtimeMs: (tx, chartId) => getUpsRuntimeMs(tx.world, getUps(tx.world, chartId)),
    overloadMs: () => OVERLOAD_MS,
  },
};

/** A change of load moves the end of the runtime, but the loss of input power remains its cause. */
function recalculateRuntime(tx: Tx, chartId: string): void {
  const listTimers = () => tx.world.queue.filter(({ to }) => to === chartId);
  const before = listTimers();
  deliverStatechartEvent(tx, chartId, upsMachineSpec, { type: 'LOAD_CHANGED' });
  for (const { timerId, event, at } of listTimers()) {
    const cause = before.find((timer) => timer.timerId === timerId)?.cause;
    if (timerId === undefined || cause === undefined) continue;
    tx.cancel(chartId, timerId);
    tx.scheduleInjection(chartId, event, at - tx.world.now, cause as Cause, timerId);
  }
}

/** Updates one UPS, and returns whether it changed. */
function settleUps(tx: Tx, ups: Device): boolean {
  if (ups.battery === undefined) return false;
  const chartId = upsChartId(ups.id);
  if (tx.world.charts[chartId] === undefined) spawnStatechart(tx, chartId, upsMachineSpec);
  const before = chartStatePath(tx.world, chartId);
  deliverStatechartEvent(tx, chartId, upsMachineSpec, { type: 'SETTLE' });
  if (chartStatePath(tx.world, chartId) !== before) return true;
  const { state, runtimePercent = 100 } = ups.battery;
  if (state !== 'onBattery' || runtimePercent === getRuntimePercent(tx.world, ups)) return false;
  recalculateRuntime(tx, chartId);
  return true;
}

/** Updates each UPS and overload alarm. One source can supply the next, so a change repeats the pass. */
export function settlePower(tx: Tx): void {
  if (!tx.changed('device', 'port', 'cable')) return;
  if (rows(tx.world, 'device').some((device) => settleUps(tx, device)) || settleOverloads(tx))
    settlePower(tx);
}
