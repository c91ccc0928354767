import { z } from 'zod/mini';
import { goodName, judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { networkNamed, rows } from '../../core/tables.ts';
import type { NetworkRole } from '../world.ts';
import { clusterAnswers } from './cluster-checks.ts';

export interface SetNetworkProperties {
  readonly type: 'setNetworkProperties';
  readonly network: string;
  readonly name?: string;
  readonly description?: string;
  readonly role?: NetworkRole;
}

/** Applies a cluster network's property sheet (U-34, W-1 to W-4, W-43). */
export const setNetworkProperties: CommandSpec<SetNetworkProperties> = {
  type: 'setNetworkProperties',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      network: z.string(),
      name: z.optional(z.string()),
      description: z.optional(z.string()),
      role: z.optional(z.enum(['internal', 'client', 'all', 'disabled'])),
    }),
  place: 'Cluster Administrator ▸ network ▸ Properties',
  prompt: 'cluster network <network> /prop Role=<0..3>',
  query: (world, { network, name, role }) => {
    const row = networkNamed(world, network);
    const inner = role === 'client' || role === 'disabled';
    const outer = role === 'internal' || role === 'disabled';
    const others = rows(world, 'network').filter((other) => other.id !== row?.id);
    return judge([
      () => clusterAnswers(world),
      () => refuseIf(row === undefined, 'network.unknown', { network }),
      () => (name === undefined ? null : goodName(name)),
      () =>
        refuseIf(
          name !== undefined && others.some((other) => other.name.toLowerCase() === name.toLowerCase()),
          'name.taken',
          { name: name ?? '' },
        ),
      () =>
        refuseIf(
          outer && rows(world, 'resource').some((resource) => resource.parameters.network === row?.id),
          'network.roleInUse',
          { network },
        ),
      () =>
        refuseIf(
          inner && !others.some((other) => other.role === 'internal' || other.role === 'all'),
          'network.lastInternal',
          { network },
        ),
    ]);
  },
  execute(tx, { network, name, role, description }) {
    const row = must(networkNamed(tx.world, network));
    tx.patch('network', row.id, {
      ...(name === undefined ? {} : { name }),
      ...(role === undefined ? {} : { role }),
      ...(description === undefined ? {} : { description }),
    });
  },
};
