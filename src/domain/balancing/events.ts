/** The payload of each event that this subject logs. */
export interface BalancingEvents {
  'nlb.created': { nlb: string; address: string };
  'nlb.addressesChanged': { nlb: string; addresses: number };
  'nlb.hostAdded': { nlb: string; node: string };
  'nlb.hostRemoved': { nlb: string; node: string };
  'nlb.hostControlled': { node: string; action: string };
  'nlb.portControlled': { node: string; action: string; port: number | 'all' };
  /** `members` lists the remaining hosts, separated by commas (J-43). */
  'nlb.hostLeft': { nlb: string; host: string; members: string };
  'nlb.converging': { nlb: string };
  /** `members` lists the converged hosts, separated by commas. Older saves do not have it. */
  'nlb.converged': { nlb: string; hosts: number; members?: string; defaultHost?: string };
  /** The host's last connection closed after a drainstop, and the host stopped (B-24). */
  'nlb.drained': { node: string };
  'nlb.modeChanged': { nlb: string; mode: string };
  'nlb.portsChanged': { nlb: string; into: string };
  'nlb.partitionEnded': { nlb: string };
  'router.staticArpAdded': { address: string };
  'router.arpCleared': { address: string };
}
