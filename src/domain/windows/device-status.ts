import type { DeviceId, PortId } from '../core/ids.ts';
import { cableAt } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { hasPower, isDeviceOn, portLink } from '../hardware/devices.ts';
import type { PortLink } from '../hardware/wiring-types.ts';
import { computerOn, computerState } from './computers.ts';

/** What the lamps on a device's front tell. */
export type DeviceStatus =
  | 'on'
  | 'off'
  | 'noPower'
  | 'starting'
  | 'shuttingDown'
  | 'broken'
  | 'hung'
  | 'noSystem'
  | 'setup';

/** How a cable stands at a port: as its lamp, and when that is dark, whether one end merely rests or lacks power. */
export type LineState = PortLink | 'off' | 'noPower';

/** Tells a cable that waits for a device to be switched on from one that something is wrong with. */
export function lineState(world: World, port: PortId): LineState {
  const link = portLink(world, port);
  const cable = cableAt(world, port);
  if (link !== 'down' || cable === undefined || cable.cableKind === 'power') return link;
  const ends = [cable.from, cable.to].flatMap((end) => world.entities.port[end]?.device ?? []);
  const states = ends.map((device) => deviceStatus(world, device));
  if (states.includes('broken')) return link;
  return (['noPower', 'off'] as const).find((state) => states.includes(state)) ?? link;
}

/** What a device shows: power first, then what runs on it. */
export function deviceStatus(world: World, device: DeviceId): DeviceStatus {
  const row = world.entities.device[device];
  if (row === undefined) return 'off';
  if (row.broken) return 'broken';
  if (!hasPower(world, device)) return 'noPower';
  if (!isDeviceOn(world, device)) return 'off';
  const computer = computerOn(world, device);
  if (computer === undefined) return 'on';
  const state = computerState(world, computer.id);
  if (state === 'running') return 'on';
  return state;
}
