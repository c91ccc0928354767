import { listClusterNodes } from '../../cluster/members.ts';
import type { World } from '../../core/world.ts';
import { installExchangeServicePack } from '../../exchange/commands/install-exchange-service-pack.ts';
import { listNonOrphanedEvss } from '../../exchange/exchange-resources.ts';
import { canRunExchangeVersion } from '../../exchange/versions.ts';
import type { FaultSpec, FaultSpecsByKind } from './fault-spec.ts';
import { computerTargetKinds } from './targets.ts';

const setupCommand = (node: string) => ({ type: 'installExchangeServicePack', node, pack: 2 }) as const;

const canStartSetup = (world: World, node: string): boolean =>
  installExchangeServicePack.query(world, setupCommand(node)).ok;

/**
 * Someone installs Exchange Service Pack 2 on one node and does not continue (F2-27). On the active node,
 * Setup also interrupts the EVS (F2-28). There is no effect where Setup would refuse to run.
 */
const partialUpdateFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  appliesTo: canStartSetup,
  inject(tx, node) {
    if (canStartSetup(tx.world, node)) installExchangeServicePack.execute(tx, setupCommand(node));
  },
  healed: (world) =>
    listClusterNodes(world).every(
      (node) =>
        node.exchange === null || listNonOrphanedEvss(world).every((evs) => canRunExchangeVersion(node, evs)),
    ),
};

declare module './fault-kinds.ts' {
  interface FaultKindRegistry {
    readonly partialUpdate: true;
  }
}

/** Faults that software on a node causes. */
export const softwareFaults = { partialUpdate: partialUpdateFault } satisfies FaultSpecsByKind;
