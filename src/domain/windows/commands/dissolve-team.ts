import { z } from 'zod/mini';
import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { portId } from '../../core/ids.ts';
import { nodeNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { splitTeam } from '../team-building.ts';
import { teamWith } from '../teams.ts';
import type { Nic } from '../world.ts';
import { runningNode } from './computer-checks.ts';

/** `adapter` can be any member of the team. */
export interface DissolveTeam {
  readonly type: 'dissolveTeam';
  readonly node: string;
  readonly adapter: string;
}

function teamOf(world: World, { node, adapter }: DissolveTeam): Nic | undefined {
  const device = world.entities.device[nodeNamed(world, node)?.device ?? 'dev:'];
  return device === undefined ? undefined : teamWith(world, portId(device.name, adapter));
}

/** Dissolves a NIC team. The first adapter keeps the settings, and the others are unconfigured (W-36). */
export const dissolveTeam: CommandSpec<DissolveTeam> = {
  type: 'dissolveTeam',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      adapter: z.string().check(z.minLength(1)),
    }),
  place: 'Network Connections ▸ Advanced ▸ Network Teaming ▸ Dissolve',
  query: (world, command) =>
    judge([
      () => runningNode(world, command.node),
      () =>
        refuseIf(teamOf(world, command) === undefined, 'team.none', {
          node: command.node,
          adapter: command.adapter,
        }),
    ]),
  execute(tx, command) {
    const { id, name } = must(teamOf(tx.world, command));
    splitTeam(tx, id);
    tx.emit('team.dissolved', id, { node: command.node, connection: name });
  },
};
