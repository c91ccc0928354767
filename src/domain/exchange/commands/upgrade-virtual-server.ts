import { getResourceByName } from '../../cluster/commands/cluster-checks.ts';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { upgradeEvsTo2003 } from '../exchange-upgrade.ts';
import {
  type EvsCommandFields,
  evsCommandSchema,
  evsRemovalOrUpgradeChecks,
  getEvsByAttendant,
} from './virtual-server-support.ts';

/** The command to upgrade an EVS to Exchange 2003. `resource` names the EVS's System Attendant (E-77). */
export interface UpgradeVirtualServer extends EvsCommandFields {
  readonly type: 'upgradeVirtualServer';
}

/** Rejects the upgrade if the node that hosts the EVS still runs Exchange 2000. */
function checkOwnerUpgraded(world: World, resource: string): CheckResult {
  const group = assertDefined(world.entities.group[getResourceByName(world, resource).group]);
  const owner = assertDefined(world.entities.node[group.owner]);
  return rejectIf(owner.exchange?.version === '2000', 'exchange.nodeOld', { node: owner.name });
}

/** Upgrades an EVS. Afterward, it can run only on nodes that have Exchange 2003 installed (E-77). */
export const upgradeVirtualServer: CommandSpec<UpgradeVirtualServer> = {
  type: 'upgradeVirtualServer',
  schema: evsCommandSchema,
  place: 'Cluster Administrator ▸ System Attendant ▸ Upgrade Exchange Virtual Server',
  query: (world, { resource, ...source }) =>
    runChecks([
      ...evsRemovalOrUpgradeChecks(world, { resource, ...source }),
      () => {
        const { name: evs, version } = getEvsByAttendant(world, resource);
        return rejectIf(version !== '2000', 'exchange.evsNotOld', { evs });
      },
      () => checkOwnerUpgraded(world, resource),
    ]),
  execute(tx, { resource }) {
    upgradeEvsTo2003(tx, getEvsByAttendant(tx.world, resource), getResourceByName(tx.world, resource));
  },
};
