import { listClusterNodes } from '../../cluster/members.ts';
import { installExchangeServicePack } from '../../exchange/commands/install-exchange-service-pack.ts';
import { listNonOrphanedEvss } from '../../exchange/exchange-resources.ts';
import { canRunExchangeVersion } from '../../exchange/versions.ts';
import type { FaultSpec, FaultSpecsByKind } from './fault-spec.ts';
import { computerTargetKinds } from './targets.ts';

/**
 * Someone installs Exchange Service Pack 2 on one node and does not continue (F2-27). On the active node,
 * Setup also interrupts the EVS (F2-28). There is no effect where Setup would refuse to run.
 */
const partialUpdateFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  inject(tx, node) {
    const command = { type: 'installExchangeServicePack', node, pack: 2 } as const;
    if (installExchangeServicePack.query(tx.world, command).ok)
      installExchangeServicePack.execute(tx, command);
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
