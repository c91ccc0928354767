import type { DeviceId, DiskId, GroupId, NetworkId, NodeId, ResourceId } from '#domain';

/** An object that is selected in the rack or the cluster view. A server is always selected as a `node`. */
export type Selection =
  | { readonly kind: 'node'; readonly id: NodeId }
  | { readonly kind: 'group'; readonly id: GroupId }
  | { readonly kind: 'resource'; readonly id: ResourceId }
  | { readonly kind: 'network'; readonly id: NetworkId }
  | { readonly kind: 'disk'; readonly id: DiskId }
  | { readonly kind: 'device'; readonly id: DeviceId }
  /** A replaceable part, by the name of its slot, such as `ARRAY1/bay3`. */
  | { readonly kind: 'part'; readonly id: string }
  | { readonly kind: 'quorum'; readonly id: 'quorum' }
  | { readonly kind: 'nlb'; readonly id: 'nlb' };

export function isSameSelection(a: Selection | null, b: Selection | null): boolean {
  return a?.kind === b?.kind && a?.id === b?.id;
}
