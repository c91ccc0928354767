import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findAddressOwner } from '../address-conflicts.ts';
import { checkNodeRunning } from './computer-checks.ts';

export interface ShutDownOldServer {
  readonly type: 'shutDownOldServer';
  readonly node: string;
  readonly address: string;
}

/** Shuts down a retired server remotely. It responds only while the cluster is not using its address (I-41). */
export const shutDownOldServer: CommandSpec<ShutDownOldServer> = {
  type: 'shutDownOldServer',
  schema: () => z.strictObject({ node: z.string(), address: z.string() }),
  prompt: 'shutdown /s /m \\\\<address>',
  query: (world, { node, address }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => {
        const exists = world.surroundings.oldServers?.some((server) => server.address === address) === true;
        return rejectIf(
          !exists || findAddressOwner(world, address, 'nic:') !== null,
          'oldServer.notResponding',
          { address },
        );
      },
    ]),
  execute(tx, { address }) {
    tx.setSurroundings({
      oldServers: (tx.world.surroundings.oldServers ?? []).filter((server) => server.address !== address),
    });
    tx.emit('oldServer.shutDown', address, { address });
  },
};
