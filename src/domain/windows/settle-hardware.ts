import { deliverStatechartEvent } from '../core/chart-runner.ts';
import { chartStatePath, computerChartId, deviceChartId, portChartId } from '../core/charts.ts';
import type { MachineSpec } from '../core/machine-spec.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { isDeviceOn, portLinkState } from '../hardware/devices.ts';
import type { Port } from '../hardware/world.ts';
import { computerMachineSpec, linkMachineSpec, powerMachineSpec } from './computer-actions.ts';

/** A statechart that the engine must start when it creates a world. */
export interface InitialStatechart {
  readonly id: string;
  readonly spec: MachineSpec;
  readonly input: Readonly<Record<string, unknown>>;
}

/** Whether the port carries data rather than power. Only data ports raise link events. */
function isDataPort(port: Port): boolean {
  return port.portKind !== 'inlet' && port.portKind !== 'outlet';
}

/**
 * Returns the device, port and computer statecharts, with initial states that match the wiring. Servers that
 * are on start with Windows already running.
 */
export function initialHardwareStatecharts(world: World): readonly InitialStatechart[] {
  const charts: InitialStatechart[] = [];
  for (const { id } of rows(world, 'device')) {
    charts.push({ id: deviceChartId(id), spec: powerMachineSpec, input: { live: isDeviceOn(world, id) } });
  }
  for (const { id } of rows(world, 'port').filter(isDataPort)) {
    charts.push({
      id: portChartId(id),
      spec: linkMachineSpec,
      input: { live: portLinkState(world, id) === 'up' },
    });
  }
  for (const { id, device, edition } of rows(world, 'node')) {
    charts.push({
      id: computerChartId(id),
      spec: computerMachineSpec,
      input: { running: isDeviceOn(world, device), ...(edition === 'none' ? { bare: true } : {}) },
    });
  }
  return charts;
}

/**
 * Propagates wiring changes to the power statecharts and then to the link statecharts. The power statecharts
 * notify their computers in turn.
 */
export function settleHardware(tx: Tx): void {
  if (!tx.changed('device', 'port', 'cable')) return;
  for (const { id } of rows(tx.world, 'device')) {
    const lastReported = chartStatePath(tx.world, deviceChartId(id)) === 'on';
    if (lastReported !== isDeviceOn(tx.world, id))
      deliverStatechartEvent(tx, deviceChartId(id), powerMachineSpec, { type: 'SETTLE' });
  }
  for (const { id } of rows(tx.world, 'port').filter(isDataPort)) {
    const lastReported = chartStatePath(tx.world, portChartId(id)) === 'up';
    if (lastReported !== (portLinkState(tx.world, id) === 'up'))
      deliverStatechartEvent(tx, portChartId(id), linkMachineSpec, { type: 'SETTLE' });
  }
}
