import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findNetworkByName, rows } from '../../core/tables.ts';
import type { NetworkRole } from '../world.ts';
import { checkClusterReachable, checkObjectName } from './cluster-checks.ts';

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
  prompt: 'cluster network <network> /prop Role=<0..3>',
  query: (world, { network, name, role }) => {
    const row = findNetworkByName(world, network);
    const disablesInternal = role === 'client' || role === 'disabled';
    const disablesClients = role === 'internal' || role === 'disabled';
    const others = rows(world, 'network').filter((other) => other.id !== row?.id);
    return runChecks([
      () => checkClusterReachable(world),
      () => rejectIf(row === undefined, 'network.unknown', { network }),
      () => (name === undefined ? null : checkObjectName(name)),
      () =>
        rejectIf(
          name !== undefined && others.some((other) => other.name.toLowerCase() === name.toLowerCase()),
          'name.taken',
          { name: name ?? '' },
        ),
      () =>
        rejectIf(
          disablesClients &&
            rows(world, 'resource').some((resource) => resource.parameters.network === row?.id),
          'network.roleInUse',
          { network },
        ),
      () =>
        rejectIf(
          disablesInternal && !others.some((other) => other.role === 'internal' || other.role === 'all'),
          'network.lastInternal',
          { network },
        ),
    ]);
  },
  errorCodes: { 'name.empty': 123, 'name.taken': { 2: 5010, 3: 183 } },
  execute(tx, { network, name, role, description }) {
    const row = assertDefined(findNetworkByName(tx.world, network));
    tx.patch('network', row.id, {
      ...(name === undefined ? {} : { name }),
      ...(role === undefined ? {} : { role }),
      ...(description === undefined ? {} : { description }),
    });
    if (role !== undefined && role !== row.role)
      tx.emit('network.roleChanged', row.id, { network: name ?? row.name, networkRole: role });
  },
};
