import { theResource } from '../../cluster/commands/cluster-checks.ts';
import { judge, must, nameOnly, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { upgradeServer } from '../exchange-upgrade.ts';
import { attendantChecks, theServer } from './virtual-server-support.ts';

/** `resource` names the System Attendant of the EVS to upgrade (E-77). */
export interface UpgradeVirtualServer {
  readonly type: 'upgradeVirtualServer';
  readonly resource: string;
}

/** The node that hosts the EVS must be upgraded first. */
function nodeRefusal(world: World, resource: string): Refusal {
  const group = must(world.entities.group[theResource(world, resource).group]);
  const owner = must(world.entities.node[group.owner]);
  return refuseIf(owner.exchange?.version === '2000', 'exchange.nodeOld', { node: owner.name });
}

/** Upgrades an EVS. Afterward, it can run only on nodes that have Exchange 2003 installed (E-77). */
export const upgradeVirtualServer: CommandSpec<UpgradeVirtualServer> = {
  type: 'upgradeVirtualServer',
  schema: () => nameOnly('resource'),
  place: 'Cluster Administrator ▸ System Attendant ▸ Upgrade Exchange Virtual Server',
  query: (world, { resource }) =>
    judge([
      ...attendantChecks(world, resource),
      () => {
        const { name: evs, version } = theServer(world, resource);
        return refuseIf(version !== '2000', 'exchange.evsNotOld', { evs });
      },
      () => nodeRefusal(world, resource),
    ]),
  execute(tx, { resource }) {
    upgradeServer(tx, theServer(tx.world, resource), theResource(tx.world, resource));
  },
};
