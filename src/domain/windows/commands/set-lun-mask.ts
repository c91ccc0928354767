import { z } from 'zod/mini';
import { judge, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { isDeviceOn } from '../../hardware/devices.ts';
import { storagePorts } from '../storage.ts';
import { knownNode, theNode } from './computer-checks.ts';
import { diskNumbered, theDisk } from './disk-support.ts';

/** `nodes` lists the servers that can see the disk. Null means all servers (T-17). */
export interface SetLunMask {
  readonly type: 'setLunMask';
  readonly disk: number;
  readonly nodes: string[] | null;
}

/** Checks that the storage array is on and supports LUN masking, which is unavailable on a SCSI bus. */
function maskingArray(world: World, disk: number): Refusal {
  const array = world.entities.device[theDisk(world, disk).array];
  const tellsApart =
    array !== undefined &&
    storagePorts(world, array.id).every((port) => world.entities.port[port]?.portKind !== 'scsi');
  return (
    refuseIf(!tellsApart, 'disk.noMasking', { disk }) ??
    refuseIf(array !== undefined && !isDeviceOn(world, array.id), 'device.notOn', {
      device: array?.name ?? '',
    })
  );
}

/** Sets the servers to which a storage array presents a disk. The default is all servers (T-17, L-55). */
export const setLunMask: CommandSpec<SetLunMask> = {
  type: 'setLunMask',
  schema: () =>
    z.strictObject({
      disk: z.int(),
      nodes: z.nullable(z.array(z.string().check(z.minLength(1))).check(z.maxLength(64))),
    }),
  place: 'Rack room ▸ storage array ▸ Disks ▸ Shown to',
  query: (world, { disk, nodes }) =>
    judge([
      () => refuseIf(diskNumbered(world, disk) === undefined, 'disk.unknown', { disk }),
      () => maskingArray(world, disk),
      ...(nodes ?? []).map((node) => () => knownNode(world, node)),
    ]),
  execute(tx, { disk, nodes }) {
    const { presentedTo: _before, ...row } = theDisk(tx.world, disk);
    if (nodes === null) {
      tx.put('disk', row.id, row);
      tx.emit('disk.unmasked', row.id, { disk });
      return;
    }
    const shown = nodes.map((node) => theNode(tx.world, node));
    tx.put('disk', row.id, { ...row, presentedTo: shown.map(({ id }) => id) });
    tx.emit('disk.masked', row.id, { disk, nodes: shown.map(({ name }) => name).join(', ') });
  },
};
