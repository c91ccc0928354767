import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findNetworkByName, rows } from '../../core/tables.ts';
import { checkClusterReachable } from './cluster-checks.ts';

/** Orders the networks for internal traffic. `networks` lists all of them, highest priority first (W-38). */
export interface SetNetworkPriority {
  readonly type: 'setNetworkPriority';
  readonly networks: string[];
}

/** Sets the network priority for internal cluster communication (W-38, Q-29). */
export const setNetworkPriority: CommandSpec<SetNetworkPriority> = {
  type: 'setNetworkPriority',
  writesDatabase: true,
  schema: () => z.strictObject({ networks: z.array(z.string()) }),
  place: 'Cluster Administrator ▸ cluster ▸ Properties ▸ Network Priority',
  prompt: 'cluster /setnetpri:<network>,<network>',
  query: (world, { networks }) =>
    runChecks([
      () => checkClusterReachable(world),
      ...networks.map(
        (network) => () =>
          rejectIf(findNetworkByName(world, network) === undefined, 'network.unknown', { network }),
      ),
      () => {
        const ids = networks.map((network) => findNetworkByName(world, network)?.id);
        const complete = rows(world, 'network').every(({ id }) => ids.includes(id));
        return rejectIf(!complete || new Set(ids).size < ids.length, 'network.priorityIncomplete');
      },
    ]),
  execute(tx, { networks }) {
    tx.patchCluster({
      networkPriority: networks.map((network) => assertDefined(findNetworkByName(tx.world, network)).id),
    });
  },
};
