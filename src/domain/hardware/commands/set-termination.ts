import { z } from 'zod/mini';
import { judge, must, portField } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { PortId } from '../../core/ids.ts';
import { scsiHolder } from '../scsi-bus.ts';
import { settableBus } from './shelf-support.ts';

export interface SetTermination {
  readonly type: 'setTermination';
  readonly port: PortId;
  readonly terminated: boolean;
}

/**
 * Turns termination on or off for a SCSI controller or storage array. Termination must be on at both ends of
 * the bus and off everywhere else (T-15).
 */
export const setTermination: CommandSpec<SetTermination> = {
  type: 'setTermination',
  schema: () => z.strictObject({ port: portField, terminated: z.boolean() }),
  place: 'Rack room ▸ device ▸ SCSI ▸ Termination',
  query: (world, { port }) => judge([() => settableBus(world, port)]),
  execute(tx, { port, terminated }) {
    const holder = scsiHolder(tx.world.entities, must(tx.find('port', port)));
    tx.patch('port', holder.id, { terminated });
    tx.emit(terminated ? 'scsi.terminated' : 'scsi.notTerminated', holder.id, { port });
  },
};
