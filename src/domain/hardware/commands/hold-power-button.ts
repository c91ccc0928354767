import { judge, must, nameOnly, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { deviceNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { hasButton, isDeviceOn } from '../devices.ts';

export interface HoldPowerButton {
  readonly type: 'holdPowerButton';
  readonly device: string;
}

/** Holds the power button for four seconds to force a device off, as needed when Windows hangs. */
export const holdPowerButton: CommandSpec<HoldPowerButton> = {
  type: 'holdPowerButton',
  schema: () => nameOnly('device'),
  place: 'Rack room ▸ hold the power button; wiring list ▸ Hold power button',
  query: (world, { device: name }) =>
    judge([
      () => knownButton(world, name),
      () =>
        refuseIf(!isDeviceOn(world, must(deviceNamed(world, name)).id), 'device.alreadyOff', {
          device: name,
        }),
    ]),
  execute: (tx, { device: name }) =>
    tx.patch('device', must(deviceNamed(tx.world, name)).id, { switchedOn: false }),
};

/** Checks that the device exists and has a power button. */
export function knownButton(world: World, name: string): Refusal {
  const device = deviceNamed(world, name);
  return (
    refuseIf(device === undefined, 'device.unknown', { device: name }) ??
    refuseIf(device !== undefined && !hasButton(device), 'device.noButton', { device: name })
  );
}
