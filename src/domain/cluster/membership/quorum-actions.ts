import { chartPath } from '../../core/charts.ts';
import type { NodeId } from '../../core/ids.ts';
import type { MachineSpec } from '../../core/machine-spec.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { windowsAlive } from '../../windows/network.ts';
import { hasStoragePath } from '../../windows/storage.ts';
import { partitionOf, quorumOwner } from '../connectivity.ts';
import { quorumResource } from '../members.ts';
import { isActive } from '../states.ts';
import { quorumKind } from './quorum-kind.ts';
import { quorumMachine } from './quorum-machine.ts';
import { haveMajority } from './quorum-votes.ts';

/** Whether the node can access the quorum disk or, in a majority node set, a majority of the shares. */
export function reachesQuorum(world: World, node: NodeId): boolean {
  const kind = quorumKind(world);
  if (kind === 'mns') return windowsAlive(world, node) && haveMajority(world, partAround(world, node));
  if (kind === 'local') return windowsAlive(world, node);
  const disk = quorumResource(world)?.parameters.disk;
  return disk !== undefined && windowsAlive(world, node) && hasStoragePath(world, node, disk);
}

/** Returns the node's partition. A node that has not joined yet is in a partition of its own. */
function partAround(world: World, node: NodeId): readonly NodeId[] {
  return isActive(world, node) ? partitionOf(world, node) : [node];
}

/** Whether the owner renews its reservation. */
export function quorumDefended(world: World): boolean {
  const owner = quorumOwner(world);
  return owner !== null && isActive(world, owner) && reachesQuorum(world, owner);
}

function name(world: World, node: unknown): string {
  return world.entities.node[node as NodeId]?.name ?? '';
}

function challengerOf(world: World): NodeId | null {
  return (world.charts.quorum?.context.challenger ?? null) as NodeId | null;
}

/**
 * Rejects a challenge. A node that was trying to form the cluster stays down, and an active partition
 * terminates (Q-17, N-18).
 */
function refuse(tx: Tx, _chartId: string, params: Readonly<Record<string, unknown>>): void {
  const challenger = params.challenger as NodeId;
  const owner = quorumOwner(tx.world);
  tx.emit(
    'quorum.defended',
    challenger,
    { owner: name(tx.world, owner), challenger: name(tx.world, challenger) },
    'debug',
  );
  disappoint(tx, challenger);
}

function disappoint(tx: Tx, challenger: NodeId): void {
  if (chartPath(tx.world, `clussvc:${challenger}`) === 'arbitrating')
    tx.ask(`clussvc:${challenger}`, { type: 'QUORUM_REFUSED' });
  else if (isActive(tx.world, challenger)) {
    for (const node of partitionOf(tx.world, challenger)) tx.ask(`clussvc:${node}`, { type: 'TERMINATE' });
  }
}

function acquire(tx: Tx): void {
  const owner = quorumOwner(tx.world);
  tx.emit('quorum.acquired', String(owner), { owner: name(tx.world, owner) });
  if (chartPath(tx.world, `clussvc:${owner}`) === 'arbitrating')
    tx.ask(`clussvc:${owner}`, { type: 'QUORUM_WON' });
}

/**
 * Whether the node is an active member or is trying to form the cluster. A hung service cannot arbitrate
 * (N-34).
 */
function canArbitrate(world: World, node: NodeId): boolean {
  const path = chartPath(world, `clussvc:${node}`);
  return path === 'arbitrating' || (isActive(world, node) && path !== 'hung');
}

/** The quorum state machine, with its guard inputs and side effects. */
export const quorumSpec: MachineSpec = {
  machine: quorumMachine,
  facts: (world) => {
    const challenger = challengerOf(world);
    const able = challenger !== null && canArbitrate(world, challenger) && reachesQuorum(world, challenger);
    return { defended: quorumDefended(world), challengerAble: able };
  },
  effects: {
    resetBus: (tx) => {
      const data = {
        challenger: name(tx.world, challengerOf(tx.world)),
        defender: name(tx.world, quorumOwner(tx.world)),
      };
      tx.emit('quorum.challenged', 'quorum', data, 'debug');
    },
    refuse,
    acquire,
    settle: (tx) => tx.ask('membership', { type: 'QUORUM_SETTLED' }),
    disappoint: (tx, _chartId, params) => disappoint(tx, params.challenger as NodeId),
  },
};
