import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { portId } from '../../core/ids.ts';
import { findCableAtPort, findDeviceByName, listDevicePorts } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { type ConnectCable, connectCable } from '../../hardware/commands/connect-cable.ts';
import { checkDeviceExists } from '../../hardware/commands/device-checks.ts';
import type { Device, Port } from '../../hardware/world.ts';
import { checkIsChallenge } from './challenge-support.ts';

export interface CopyCabling {
  readonly type: 'copyCabling';
  readonly from: string;
  readonly to: string;
}

const getDevice = (world: World, name: string): Device => assertDefined(findDeviceByName(world, name));

/** Lists the ports of the same type on a port's device, starting after that port. */
function listFollowingPorts(world: World, { id, device, portKind }: Port): readonly Port[] {
  const ports = listDevicePorts(world, assertDefined(world.entities.device[device])).filter(
    (port) => port.portKind === portKind,
  );
  const index = ports.findIndex((port) => port.id === id);
  return [...ports.slice(index + 1), ...ports.slice(0, index)];
}

/** Plans a cable for each free port of the target whose counterpart leads to a device with a free port. */
function planCables(world: World, command: CopyCabling): readonly ConnectCable[] {
  const [source, target] = [getDevice(world, command.from), getDevice(world, command.to)];
  const planned: ConnectCable[] = [];
  const isFree = ({ id }: Port) =>
    findCableAtPort(world, id) === undefined && !planned.some(({ to }) => to === id);
  for (const original of source.ports) {
    const cable = findCableAtPort(world, original);
    const port = world.entities.port[portId(target.name, original.slice(source.name.length + 1))];
    if (cable === undefined || port === undefined || !isFree(port)) continue;
    const peer = assertDefined(world.entities.port[cable.from === original ? cable.to : cable.from]);
    // A direct cable between two servers cannot be shared with a third.
    if (world.entities.device[peer.device]?.deviceKind === 'server' || peer.device === target.id) continue;
    const free = listFollowingPorts(world, peer).find(isFree);
    if (free !== undefined)
      planned.push({ type: 'connectCable', cableKind: cable.cableKind, from: port.id, to: free.id });
  }
  return planned;
}

/** Connects a device to the same switches, arrays and power sources as another one. */
export const copyCabling: CommandSpec<CopyCabling> = {
  type: 'copyCabling',
  schema: () => z.strictObject({ from: z.string(), to: z.string() }),
  query: (world, command) =>
    runChecks([
      () => checkIsChallenge(world),
      () => checkDeviceExists(world, command.from),
      () => checkDeviceExists(world, command.to),
      () =>
        rejectIf(planCables(world, command).length === 0, 'design.nothingToCopy', {
          from: command.from,
          to: command.to,
        }),
    ]),
  execute(tx, command) {
    for (const cable of planCables(tx.world, command)) connectCable.execute(tx, cable);
  },
};
