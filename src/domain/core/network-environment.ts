import type { DeviceId, NodeId } from './ids.ts';

/** A fault that blocks traffic between some nodes on a network while all links stay up. */
export interface NetworkPartition {
  /** The affected subnet's network address. */
  readonly subnet: string;
  /** The sides of the partition. Nodes on different sides cannot communicate over this subnet. */
  readonly between: readonly (readonly NodeId[])[];
}

/** Network conditions outside the cluster. Only faults change them. */
export interface NetworkEnvironment {
  readonly cuts: readonly NetworkPartition[];
  /** The subnets on which external hosts do not answer ICMP echo requests (W-17, W-19). */
  readonly silentSubnets: readonly string[];
  /** Conflicting addresses and names that an external computer uses (F-21, F-22). */
  readonly foreignAddresses: readonly string[];
  readonly foreignNames: readonly string[];
  /** Whether DNS registration fails (F-23). */
  readonly dnsDown: boolean;
  /** The domain controllers that are restarting and do not respond (F2-18). */
  readonly restartingControllers?: readonly DeviceId[];
}

/** The default environment, with no faults. */
export const emptyNetworkFaultState: NetworkEnvironment = {
  cuts: [],
  silentSubnets: [],
  foreignAddresses: [],
  foreignNames: [],
  dnsDown: false,
};
