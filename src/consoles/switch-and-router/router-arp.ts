import type { NlbCluster } from '#domain';
import { nlbMacAddress, resolvesClusterAddress } from '#domain/selectors';

export interface RouterArpEntry {
  readonly type: 'static' | 'dynamic' | 'incomplete';
  /** Null if the entry is incomplete. */
  readonly macAddress: string | null;
  readonly status: 'current' | 'outdated' | 'unresolved';
}

/** Returns the router's ARP entry for the cluster IP address (J-7, J-10). */
export function getRouterArpEntry(nlb: NlbCluster): RouterArpEntry {
  const isCurrent = resolvesClusterAddress(nlb, 'outside');
  const mode = nlb.staticArp ?? nlb.arpCaches?.outside ?? (isCurrent ? nlb.mode : undefined);
  // A router that rejects a multicast MAC address has no usable entry, whatever it was last offered.
  if (mode === undefined || (mode === nlb.mode && !isCurrent))
    return { type: 'incomplete', macAddress: null, status: 'unresolved' };
  return {
    type: nlb.staticArp === undefined ? 'dynamic' : 'static',
    macAddress: nlbMacAddress({ address: nlb.address, mode }),
    status: isCurrent ? 'current' : 'outdated',
  };
}
