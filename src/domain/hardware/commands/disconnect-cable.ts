import { z } from 'zod/mini';
import { assertDefined, portIdSchema, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { PortId } from '../../core/ids.ts';
import { findCableAtPort } from '../../core/tables.ts';
import { unplugCable } from '../cabling.ts';

export interface DisconnectCable {
  readonly type: 'disconnectCable';
  readonly port: PortId;
}

/** Pulls the cable from a port, which frees the ports at both ends. */
export const disconnectCable: CommandSpec<DisconnectCable> = {
  type: 'disconnectCable',
  schema: () => z.strictObject({ port: portIdSchema }),
  query: (world, { port }) =>
    runChecks([
      () => rejectIf(world.entities.port[port] === undefined, 'port.unknown', { port }),
      () => rejectIf(findCableAtPort(world, port) === undefined, 'port.empty', { port }),
    ]),
  cutsPower(world, { port }) {
    const { [assertDefined(findCableAtPort(world, port)).id]: _unplugged, ...cable } = world.entities.cable;
    return { cable };
  },
  execute: (tx, { port }) => unplugCable(tx, assertDefined(findCableAtPort(tx.world, port)), port),
};
