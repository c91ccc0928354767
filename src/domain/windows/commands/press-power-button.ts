import { computerChartId } from '../../core/charts.ts';
import {
  assertDefined,
  type CheckResult,
  rejectIf,
  runChecks,
  singleNameCommandSchema,
} from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findDeviceByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { checkHasPowerButton } from '../../hardware/commands/hold-power-button.ts';
import { hasPower, isDeviceOn, withDeviceSwitchedOff } from '../../hardware/devices.ts';
import { isCoverOpen } from '../../hardware/wiring-graph.ts';
import type { Device } from '../../hardware/world.ts';
import { computerState, findComputerByDevice, isWindowsRunning } from '../computers.ts';

export interface PressPowerButton {
  readonly type: 'pressPowerButton';
  readonly device: string;
}

/**
 * Checks that a short press has an effect. A device that is off needs power, and a server that is on must be
 * running Windows normally.
 */
function checkButtonResponds(world: World, device: Device): CheckResult {
  if (!isDeviceOn(world, device.id)) {
    return rejectIf(!hasPower(world, device.id), 'device.noPower', { device: device.name });
  }
  const computer = findComputerByDevice(world, device.id);
  if (computer !== undefined && computerState(world, computer.id) === 'hung')
    return rejectIf(true, 'device.hung', { device: device.name });
  const ignoresPress = computer !== undefined && !isWindowsRunning(world, computer.id);
  return rejectIf(ignoresPress, 'node.notRunning', { node: computer?.name ?? device.name });
}

/** Briefly presses the power button to turn a device on, shut Windows down or turn a storage array off. */
export const pressPowerButton: CommandSpec<PressPowerButton> = {
  type: 'pressPowerButton',
  schema: () => singleNameCommandSchema('device'),
  query(world, { device: name }) {
    const result = runChecks([
      () => checkHasPowerButton(world, name),
      () => checkButtonResponds(world, assertDefined(findDeviceByName(world, name))),
    ]);
    const device = findDeviceByName(world, name);
    if (!result.ok || device === undefined || findComputerByDevice(world, device.id) === undefined)
      return result;
    const durationMs = isDeviceOn(world, device.id) ? world.timing.shutdownMs : world.timing.bootMs;
    const warnings = isCoverOpen(world.entities, device)
      ? [{ reason: 'device.coverOpen', params: { device: device.name } } as const]
      : result.warnings;
    return { ...result, warnings, simSeconds: durationMs / 1000 };
  },
  cutsPower(world, { device: name }) {
    const device = assertDefined(findDeviceByName(world, name));
    const shutsDown = device.deviceKind === 'server' || device.deviceKind === 'domainController';
    return shutsDown ? null : withDeviceSwitchedOff(world, device);
  },
  execute(tx, { device: name }) {
    const device = assertDefined(findDeviceByName(tx.world, name));
    const computer = findComputerByDevice(tx.world, device.id);
    const on = isDeviceOn(tx.world, device.id);
    if (on && computer !== undefined) tx.ask(computerChartId(computer.id), { type: 'SHUT_DOWN' });
    else tx.patch('device', device.id, { switchedOn: !on });
  },
};
