import { z } from 'zod/mini';
import { assertDefined, portIdSchema, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { PortId } from '../../core/ids.ts';
import { getPortHoldingScsiSettings } from '../scsi-bus.ts';
import { checkScsiConfigurable } from './device-checks.ts';

/** Sets the SCSI ID of the controller or storage array that `port` belongs to (T-15). */
export interface SetScsiId {
  readonly type: 'setScsiId';
  readonly port: PortId;
  readonly id: number;
}

/** A wide SCSI bus has IDs 0 to 15. */
const SCSI_ID_COUNT = 16;

/** Sets the SCSI ID of a controller or storage array. A cluster's two controllers use 7 and 6 (T-15). */
export const setScsiId: CommandSpec<SetScsiId> = {
  type: 'setScsiId',
  schema: () => z.strictObject({ port: portIdSchema, id: z.int() }),
  query: (world, { port, id }) =>
    runChecks([
      () => checkScsiConfigurable(world, port),
      () => rejectIf(id < 0 || id >= SCSI_ID_COUNT, 'scsi.idInvalid', { id, most: SCSI_ID_COUNT - 1 }),
    ]),
  execute(tx, { port, id }) {
    const settingsPort = getPortHoldingScsiSettings(tx.world.entities, assertDefined(tx.find('port', port)));
    tx.patch('port', settingsPort.id, { scsiId: id });
    tx.emit('scsi.idSet', settingsPort.id, { port, id });
  },
};
