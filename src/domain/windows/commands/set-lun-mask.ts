import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { isDeviceOn } from '../../hardware/devices.ts';
import { listCurrentArrays } from '../../hardware/mirrors.ts';
import { fcAndScsiPorts } from '../storage.ts';
import { checkNodeExists, getNodeByName } from './computer-checks.ts';
import { findDiskByNumber, getDiskByNumber } from './disk-support.ts';

/** The command to set which servers can see a disk. If `nodes` is null, all servers can (T-17). */
export interface SetLunMask {
  readonly type: 'setLunMask';
  readonly disk: number;
  readonly nodes: string[] | null;
}

/** Checks that the storage array is on and supports LUN masking, which is unavailable on a SCSI bus. */
function checkMaskingAvailable(world: World, disk: number): CheckResult {
  const array = world.entities.device[listCurrentArrays(getDiskByNumber(world, disk))[0] ?? 'dev:'];
  const supportsMasking =
    array !== undefined &&
    fcAndScsiPorts(world, array.id).every((port) => world.entities.port[port]?.portKind !== 'scsi');
  return (
    rejectIf(!supportsMasking, 'disk.noMasking', { disk }) ??
    rejectIf(array !== undefined && !isDeviceOn(world, array.id), 'device.notOn', {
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
  query: (world, { disk, nodes }) =>
    runChecks([
      () => rejectIf(findDiskByNumber(world, disk) === undefined, 'disk.unknown', { disk }),
      () => checkMaskingAvailable(world, disk),
      ...(nodes ?? []).map((node) => () => checkNodeExists(world, node)),
    ]),
  execute(tx, { disk, nodes }) {
    const { presentedTo: _before, ...row } = getDiskByNumber(tx.world, disk);
    if (nodes === null) {
      tx.put('disk', row.id, row);
      tx.emit('disk.unmasked', row.id, { disk });
      return;
    }
    const allowedNodes = nodes.map((node) => getNodeByName(tx.world, node));
    tx.put('disk', row.id, { ...row, presentedTo: allowedNodes.map(({ id }) => id) });
    tx.emit('disk.masked', row.id, { disk, nodes: allowedNodes.map(({ name }) => name).join(', ') });
  },
};
