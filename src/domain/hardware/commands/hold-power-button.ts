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
import { hasPowerButton, isDeviceOn, withDeviceSwitchedOff } from '../devices.ts';

export interface HoldPowerButton {
  readonly type: 'holdPowerButton';
  readonly device: string;
}

/** Holds the power button for four seconds to force a device off, as needed when Windows hangs. */
export const holdPowerButton: CommandSpec<HoldPowerButton> = {
  type: 'holdPowerButton',
  schema: () => singleNameCommandSchema('device'),
  query: (world, { device: name }) =>
    runChecks([
      () => checkHasPowerButton(world, name),
      () =>
        rejectIf(!isDeviceOn(world, assertDefined(findDeviceByName(world, name)).id), 'device.alreadyOff', {
          device: name,
        }),
    ]),
  cutsPower: (world, { device }) =>
    withDeviceSwitchedOff(world, assertDefined(findDeviceByName(world, device))),
  execute: (tx, { device: name }) =>
    tx.patch('device', assertDefined(findDeviceByName(tx.world, name)).id, { switchedOn: false }),
};

/** Checks that the device exists and has a power button. */
export function checkHasPowerButton(world: World, name: string): CheckResult {
  const device = findDeviceByName(world, name);
  return (
    rejectIf(device === undefined, 'device.unknown', { device: name }) ??
    rejectIf(device !== undefined && !hasPowerButton(device), 'device.noButton', { device: name })
  );
}
