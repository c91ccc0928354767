import { z } from 'zod/mini';
import { judge, must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { nicId, portId } from '../../core/ids.ts';
import { nodeNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { nicsOf } from '../computers.ts';
import { formTeam } from '../team-building.ts';
import { teamWith } from '../teams.ts';
import type { Nic } from '../world.ts';
import { runningNode, theNode } from './computer-checks.ts';
import { goodConnectionName } from './connection-names.ts';

/** `adapters` lists LAN port names. The team inherits the first adapter's settings (W-36). */
export interface TeamAdapters {
  readonly type: 'teamAdapters';
  readonly node: string;
  readonly adapters: string[];
  readonly name: string;
}

/** Maps each adapter name to its connection, or to undefined if it has no separate connection. */
function meant(world: World, { node, adapters }: TeamAdapters): readonly (Nic | undefined)[] {
  const computer = nodeNamed(world, node);
  const device = computer === undefined ? undefined : world.entities.device[computer.device];
  if (computer === undefined || device === undefined) return [];
  const own = nicsOf(world, computer);
  return adapters.map((adapter) => own.find(({ id }) => id === nicId(portId(device.name, adapter))));
}

/** Checks that each adapter exists, is not already in a team and is not bound to NLB. */
function freeAdapters(world: World, command: TeamAdapters): Refusal {
  const { node, adapters } = command;
  const device = world.entities.device[theNode(world, node).device]?.name ?? '';
  const teamed = adapters.find((adapter) => teamWith(world, portId(device, adapter)) !== undefined);
  const found = meant(world, command);
  const unknown = adapters[found.indexOf(undefined)];
  const balanced = found.find((nic) => world.nlb?.hosts.some((host) => host.nic === nic?.id) === true);
  return (
    refuseIf(teamed !== undefined, 'team.alreadyTeamed', { adapter: teamed ?? '' }) ??
    refuseIf(unknown !== undefined, 'connection.unknown', { node, adapter: unknown ?? '' }) ??
    refuseIf(new Set(found).size < 2, 'team.tooFew') ??
    refuseIf(balanced !== undefined, 'team.balanced', { connection: balanced?.name ?? '' })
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
  place: 'Network Connections ▸ Advanced ▸ Network Teaming',
  query: (world, command) =>
    judge([
      () => runningNode(world, command.node),
      () => freeAdapters(world, command),
      () => goodConnectionName(world, must(meant(world, command)[0]), command.name),
    ]),
  execute(tx, command) {
    const [first, ...others] = [...new Set(meant(tx.world, command))].map((nic) => must(nic));
    formTeam(tx, command.name, [must(first), ...others]);
    const node = theNode(tx.world, command.node);
    const data = { node: node.name, connection: command.name, adapters: command.adapters.join(', ') };
    tx.emit('team.formed', must(first).id, data);
  },
};
