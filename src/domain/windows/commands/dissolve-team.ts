import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { portId } from '../../core/ids.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { dissolveNicTeam } from '../nic-team-changes.ts';
import { findTeamByPort } from '../nic-teams.ts';
import type { Nic } from '../world.ts';
import { checkNodeRunning } from './computer-checks.ts';

/** The command to dissolve a NIC team. `adapter` can be any member of the team. */
export interface DissolveTeam {
  readonly type: 'dissolveTeam';
  readonly node: string;
  readonly adapter: string;
}

function teamOf(world: World, { node, adapter }: DissolveTeam): Nic | undefined {
  const device = world.entities.device[findNodeByName(world, node)?.device ?? 'dev:'];
  return device === undefined ? undefined : findTeamByPort(world, portId(device.name, adapter));
}

/** Dissolves a NIC team. The first adapter keeps the settings, and the others are unconfigured (W-36). */
export const dissolveTeam: CommandSpec<DissolveTeam> = {
  type: 'dissolveTeam',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      adapter: z.string().check(z.minLength(1)),
    }),
  query: (world, command) =>
    runChecks([
      () => checkNodeRunning(world, command.node),
      () =>
        rejectIf(teamOf(world, command) === undefined, 'team.none', {
          node: command.node,
          adapter: command.adapter,
        }),
    ]),
  execute(tx, command) {
    const { id, name } = assertDefined(teamOf(tx.world, command));
    dissolveNicTeam(tx, id);
    tx.emit('team.dissolved', id, { node: command.node, connection: name });
  },
};
