import { z } from 'zod/mini';
import { assertDefined, portIdSchema, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { PortId } from '../../core/ids.ts';
import { getPortHoldingScsiSettings } from '../scsi-bus.ts';
import { checkScsiConfigurable } from './device-checks.ts';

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
  schema: () => z.strictObject({ port: portIdSchema, terminated: z.boolean() }),
  query: (world, { port }) => runChecks([() => checkScsiConfigurable(world, port)]),
  execute(tx, { port, terminated }) {
    const settingsPort = getPortHoldingScsiSettings(tx.world.entities, assertDefined(tx.find('port', port)));
    tx.patch('port', settingsPort.id, { terminated });
    tx.emit(terminated ? 'scsi.terminated' : 'scsi.notTerminated', settingsPort.id, { port });
  },
};
