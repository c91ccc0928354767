import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findNetworkByName, rows } from '../../core/tables.ts';
import type { NetworkRole } from '../world.ts';
import { checkClusterReachable } from './cluster-checks.ts';

/** Orders the networks for internal traffic. `networks` lists each internal one, highest priority first (W-38). */
export interface SetNetworkPriority {
  readonly type: 'setNetworkPriority';
  readonly networks: string[];
  /** Whether to refuse other networks, as the cluster does (CM-71). A console's list can include them. */
  readonly internalOnly?: boolean;
}

export const isInternalNetwork = ({ role }: { readonly role: NetworkRole }): boolean =>
  role === 'internal' || role === 'all';

/** Sets the network priority for internal cluster communication (W-38, Q-29). */
export const setNetworkPriority: CommandSpec<SetNetworkPriority> = {
  type: 'setNetworkPriority',
  writesDatabase: true,
  schema: () => z.strictObject({ networks: z.array(z.string()), internalOnly: z.optional(z.boolean()) }),
  prompt: 'cluster /setnetpri:<network>,<network>',
  query: (world, { networks, internalOnly = false }) =>
    runChecks([
      () => checkClusterReachable(world),
      ...networks.map(
        (network) => () =>
          rejectIf(findNetworkByName(world, network) === undefined, 'network.unknown', { network }),
      ),
      () => {
        const ids = networks.map((network) => findNetworkByName(world, network)?.id);
        const complete = rows(world, 'network').every(
          (row) => !isInternalNetwork(row) || ids.includes(row.id),
        );
        return rejectIf(!complete || new Set(ids).size < ids.length, 'network.priorityIncomplete');
      },
      () => {
        const network = networks.find(
          (name) => !isInternalNetwork(assertDefined(findNetworkByName(world, name))),
        );
        return rejectIf(internalOnly && network !== undefined, 'network.priorityNotInternal', {
          network: network ?? '',
        });
      },
    ]),
  errorCodes: { 'network.priorityIncomplete': 87, 'network.priorityNotInternal': 87 },
  execute(tx, { networks }) {
    const listed = networks.map((network) => assertDefined(findNetworkByName(tx.world, network)).id);
    const others = tx.world.cluster?.networkPriority.filter((id) => !listed.includes(id)) ?? [];
    tx.patchCluster({ networkPriority: [...listed, ...others] });
  },
};
