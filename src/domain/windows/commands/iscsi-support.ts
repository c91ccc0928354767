import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import type { DeviceId } from '../../core/ids.ts';
import { findDeviceByName, findNodeByName, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { findIscsiTarget, initiatorOf, listDiscoveredTargets } from '../iscsi.ts';
import type { IscsiTarget } from '../iscsi-world.ts';
import type { ComputerNode } from '../world.ts';
import { getNodeByName } from './computer-checks.ts';

/** Checks that the computer's initiator has discovered the target, which is named after its storage array. */
export function checkTargetDiscovered(world: World, nodeName: string, target: string): CheckResult {
  const node = findNodeByName(world, nodeName);
  const names =
    node === undefined
      ? []
      : listDiscoveredTargets(world, node).map((id) => world.entities.device[id]?.name ?? '');
  const isKnown = names.some((name) => sameName(name, target));
  return rejectIf(!isKnown, 'iscsi.targetUnknown', { node: nodeName, target });
}

/** Returns the target's storage array ID. Throws if it does not exist, so call this only after validation. */
export const getTargetArrayId = (world: World, target: string): DeviceId =>
  assertDefined(findDeviceByName(world, target)).id;

/** Returns the initiator's logon state for a target. The node and target must already be validated. */
export const findIscsiTargetState = (world: World, node: string, target: string): IscsiTarget | undefined =>
  findIscsiTarget(getNodeByName(world, node), getTargetArrayId(world, target));

/** Stores the initiator's logon state for a target, or removes it if `target` is null. */
export function setIscsiTargetState(
  tx: Tx,
  node: ComputerNode,
  array: DeviceId,
  target: IscsiTarget | null,
): void {
  const iscsi = initiatorOf(node);
  const others = iscsi.targets.filter((other) => other.array !== array);
  const targets = target === null ? others : [...others, target];
  tx.patch('node', node.id, { iscsi: { ...iscsi, targets } });
}
