import type { FaultOnTarget, World } from '#domain';
import { faultSpecs } from '#domain';
import { findEvsByName, listNlbHostNodes, storesOf } from '#domain/selectors';

/** Narrows a fault on a server to each of its storage groups or stores. Empty if there is nothing to choose. */
export function listScopedFaults(world: World, { fault, target }: FaultOnTarget): readonly FaultOnTarget[] {
  const evs = target.kind === 'evs' ? findEvsByName(world, target.evs) : undefined;
  const { scope } = faultSpecs[fault];
  if (evs === undefined || scope === undefined) return [];
  const parts =
    scope === 'store'
      ? storesOf(evs).map(({ group, store }) => ({ storageGroup: group.name, store: store.name }))
      : evs.storageGroups.map(({ name }) => ({ storageGroup: name }));
  return parts.length < 2
    ? []
    : parts.map((part) => ({ fault, target: { kind: 'evs', evs: evs.name, ...part } }));
}

/** Lists an unresponsive web service on each NLB host. The engine's list has it only for cluster nodes (F2-60). */
export const listNlbHostFaults = (world: World): readonly FaultOnTarget[] =>
  listNlbHostNodes(world).map(({ name }) => ({ fault: 'webHang', target: { kind: 'node', node: name } }));
