import { must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { DeviceId } from '../../core/ids.ts';
import { deviceNamed, nodeNamed, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { initiatorOf, iscsiTarget, knownTargets } from '../iscsi.ts';
import type { IscsiTarget } from '../iscsi-world.ts';
import type { ComputerNode } from '../world.ts';
import { theNode } from './computer-checks.ts';

/** Checks that the computer's initiator has discovered the target, which is named after its storage array. */
export function knownTarget(world: World, nodeName: string, target: string): Refusal {
  const node = nodeNamed(world, nodeName);
  const names =
    node === undefined ? [] : knownTargets(world, node).map((id) => world.entities.device[id]?.name ?? '');
  const isKnown = names.some((name) => sameName(name, target));
  return refuseIf(!isKnown, 'iscsi.targetUnknown', { node: nodeName, target });
}

/** Returns the target's storage array ID. Throws if it does not exist, so call this only after validation. */
export const theTarget = (world: World, target: string): DeviceId => must(deviceNamed(world, target)).id;

/** Returns the initiator's logon state for a target. The node and target must already be validated. */
export const targetState = (world: World, node: string, target: string): IscsiTarget | undefined =>
  iscsiTarget(theNode(world, node), theTarget(world, target));

/** Stores the initiator's logon state for a target, or removes it if `target` is null. */
export function putTarget(tx: Tx, node: ComputerNode, array: DeviceId, target: IscsiTarget | null): void {
  const iscsi = initiatorOf(node);
  const others = iscsi.targets.filter((other) => other.array !== array);
  const targets = target === null ? others : [...others, target];
  tx.patch('node', node.id, { iscsi: { ...iscsi, targets } });
}
