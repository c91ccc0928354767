import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { nicId, portId } from '../../core/ids.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { nicsOf } from '../computers.ts';
import { createNicTeam } from '../nic-team-changes.ts';
import { findTeamByPort } from '../nic-teams.ts';
import type { Nic } from '../world.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';
import { checkConnectionName } from './connection-names.ts';

/** The command to team the LAN ports in `adapters`. The team inherits the first one's settings (W-36). */
export interface TeamAdapters {
  readonly type: 'teamAdapters';
  readonly node: string;
  readonly adapters: string[];
  readonly name: string;
}

/** Maps each adapter name to its connection, or to undefined if it has no separate connection. */
function resolveAdapters(world: World, { node, adapters }: TeamAdapters): readonly (Nic | undefined)[] {
  const computer = findNodeByName(world, node);
  const device = computer === undefined ? undefined : world.entities.device[computer.device];
  if (computer === undefined || device === undefined) return [];
  const nics = nicsOf(world, computer);
  return adapters.map((adapter) => nics.find(({ id }) => id === nicId(portId(device.name, adapter))));
}

/** Checks that each adapter exists, is not already in a team and is not bound to NLB. */
function checkAdaptersAvailable(world: World, command: TeamAdapters): CheckResult {
  const { node, adapters } = command;
  const device = world.entities.device[getNodeByName(world, node).device]?.name ?? '';
  const teamed = adapters.find((adapter) => findTeamByPort(world, portId(device, adapter)) !== undefined);
  const found = resolveAdapters(world, command);
  const unknown = adapters[found.indexOf(undefined)];
  const nlbAdapter = found.find((nic) => world.nlb?.hosts.some((host) => host.nic === nic?.id) === true);
  return (
    rejectIf(teamed !== undefined, 'team.alreadyTeamed', { adapter: teamed ?? '' }) ??
    rejectIf(unknown !== undefined, 'connection.unknown', { node, adapter: unknown ?? '' }) ??
    rejectIf(new Set(found).size < 2, 'team.tooFew') ??
    rejectIf(nlbAdapter !== undefined, 'team.balanced', { connection: nlbAdapter?.name ?? '' })
  );
}

/** Creates a NIC team: a single connection that stays up while any of its adapters has a link (W-36). */
export const teamAdapters: CommandSpec<TeamAdapters> = {
  type: 'teamAdapters',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      adapters: z.array(z.string()).check(z.maxLength(16)),
      name: z.string(),
    }),
  query: (world, command) =>
    runChecks([
      () => checkNodeRunning(world, command.node),
      () => checkAdaptersAvailable(world, command),
      () => checkConnectionName(world, assertDefined(resolveAdapters(world, command)[0]), command.name),
    ]),
  execute(tx, command) {
    const [first, ...others] = [...new Set(resolveAdapters(tx.world, command))].map((nic) =>
      assertDefined(nic),
    );
    createNicTeam(tx, command.name, [assertDefined(first), ...others]);
    const node = getNodeByName(tx.world, command.node);
    const data = { node: node.name, connection: command.name, adapters: command.adapters.join(', ') };
    tx.emit('team.formed', assertDefined(first).id, data);
  },
};
