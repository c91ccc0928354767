import { judge, must, nameOnly, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { deviceNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { hasButton, isDeviceOn } from '../devices.ts';

/** Four seconds on the button: power off without saving. */
export interface HoldPowerButton {
  readonly type: 'holdPowerButton';
  readonly device: string;
}

/** Four seconds on the button cut the power, whatever Windows does. The only way out of a hang. */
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

/** The device exists and has a button. */
export function knownButton(world: World, name: string): Refusal {
  const device = deviceNamed(world, name);
  return (
    refuseIf(device === undefined, 'device.unknown', { device: name }) ??
    refuseIf(device !== undefined && !hasButton(device), 'device.noButton', { device: name })
  );
}
