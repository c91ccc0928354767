import { minutes } from '#kernel';
import { listClusterNodes } from '../../cluster/members.ts';
import type { NodeId } from '../../core/ids.ts';
import { findNetworkByName, findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { FaultSpec, FaultSpecsByKind } from './fault-spec.ts';

const subnetOf = (world: World, network: string): string => findNetworkByName(world, network)?.subnet ?? '';

/**
 * A network drops traffic between groups of nodes, although all links stay up and external hosts still
 * respond (W-9, W-14).
 */
const cutFault: FaultSpec = {
  visitMs: minutes(20),
  hits: ['network'],
  targets: 'networks',
  targetFields: (world) => ({ between: listClusterNodes(world).map(({ name }) => [name]) }),
  needs: ['between'],
  inject(tx, hit, target) {
    const sides = target.kind === 'network' ? (target.between ?? []) : [];
    const between = sides.map((side) =>
      side.map((name) => findNodeByName(tx.world, name)?.id).filter((id): id is NodeId => id !== undefined),
    );
    const subnet = subnetOf(tx.world, hit);
    tx.setSurroundings({ cuts: [...tx.world.surroundings.cuts, { subnet, between }] });
  },
  heal(tx, hit) {
    const subnet = subnetOf(tx.world, hit);
    tx.setSurroundings({ cuts: tx.world.surroundings.cuts.filter((cut) => cut.subnet !== subnet) });
  },
  healed: (world, hit) => !world.surroundings.cuts.some((cut) => cut.subnet === subnetOf(world, hit)),
};

/**
 * External hosts on a network stop responding, so the cluster's ping test is inconclusive (W-17, W-19). Mail
 * users cannot reach the cluster over that network.
 */
const gatewayFault: FaultSpec = {
  visitMs: minutes(10),
  hits: ['network'],
  targets: 'networks',
  inject: (tx, hit) =>
    tx.setSurroundings({
      silentSubnets: [...tx.world.surroundings.silentSubnets, subnetOf(tx.world, hit)],
    }),
  heal(tx, hit) {
    const subnet = subnetOf(tx.world, hit);
    tx.setSurroundings({
      silentSubnets: tx.world.surroundings.silentSubnets.filter((other) => other !== subnet),
    });
  },
  healed: (world, hit) => !world.surroundings.silentSubnets.includes(subnetOf(world, hit)),
};

declare module './fault-kinds.ts' {
  interface FaultKindRegistry {
    readonly cut: true;
    readonly gateway: true;
  }
}

/** Network faults that leave every link up. */
export const networkFaults = { cut: cutFault, gateway: gatewayFault } satisfies FaultSpecsByKind;
