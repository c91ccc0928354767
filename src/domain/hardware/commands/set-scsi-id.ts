import { z } from 'zod/mini';
import { judge, must, portField, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { PortId } from '../../core/ids.ts';
import { scsiHolder } from '../scsi-bus.ts';
import { settableBus } from './shelf-support.ts';

/** `port` identifies the SCSI controller or storage array to configure (T-15). */
export interface SetScsiId {
  readonly type: 'setScsiId';
  readonly port: PortId;
  readonly id: number;
}

/** A wide SCSI bus has IDs 0 to 15. */
const ids = 16;

/** Sets the SCSI ID of a controller or storage array. A cluster's two controllers use 7 and 6 (T-15). */
export const setScsiId: CommandSpec<SetScsiId> = {
  type: 'setScsiId',
  schema: () => z.strictObject({ port: portField, id: z.int() }),
  place: 'Rack room ▸ device ▸ SCSI ▸ ID',
  query: (world, { port, id }) =>
    judge([
      () => settableBus(world, port),
      () => refuseIf(id < 0 || id >= ids, 'scsi.idInvalid', { id, most: ids - 1 }),
    ]),
  execute(tx, { port, id }) {
    const holder = scsiHolder(tx.world.entities, must(tx.find('port', port)));
    tx.patch('port', holder.id, { scsiId: id });
    tx.emit('scsi.idSet', holder.id, { port, id });
  },
};
