import { judge, must, nameOnly, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { deviceNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { knownButton } from '../../hardware/commands/hold-power-button.ts';
import { hasPower, isDeviceOn } from '../../hardware/devices.ts';
import type { Device } from '../../hardware/world.ts';
import { computerOn, computerState, isRunning } from '../computers.ts';

export interface PressPowerButton {
  readonly type: 'pressPowerButton';
  readonly device: string;
}

/** Windows ignores a short press while it is starting, shutting down or hung. */
function canTakePress(world: World, device: Device): Refusal {
  if (!isDeviceOn(world, device.id)) {
    return refuseIf(!hasPower(world, device.id), 'device.noPower', { device: device.name });
  }
  const computer = computerOn(world, device.id);
  if (computer !== undefined && computerState(world, computer.id) === 'hung')
    return refuseIf(true, 'device.hung', { device: device.name });
  const deaf = computer !== undefined && !isRunning(world, computer.id);
  return refuseIf(deaf, 'node.notRunning', { node: computer?.name ?? device.name });
}

/** Briefly presses the power button to turn a device on, shut Windows down or turn a storage array off. */
export const pressPowerButton: CommandSpec<PressPowerButton> = {
  type: 'pressPowerButton',
  schema: () => nameOnly('device'),
  place: 'Rack room ▸ power button; wiring list ▸ Press power button',
  query(world, { device: name }) {
    const verdict = judge([
      () => knownButton(world, name),
      () => canTakePress(world, must(deviceNamed(world, name))),
    ]);
    const device = deviceNamed(world, name);
    if (!verdict.ok || device === undefined || computerOn(world, device.id) === undefined) return verdict;
    const takesMs = isDeviceOn(world, device.id) ? world.timing.shutdownMs : world.timing.bootMs;
    return { ...verdict, simSeconds: takesMs / 1000 };
  },
  execute(tx, { device: name }) {
    const device = must(deviceNamed(tx.world, name));
    const computer = computerOn(tx.world, device.id);
    const on = isDeviceOn(tx.world, device.id);
    if (on && computer !== undefined) tx.ask(`computer:${computer.id}`, { type: 'SHUT_DOWN' });
    else tx.patch('device', device.id, { switchedOn: !on });
  },
};
