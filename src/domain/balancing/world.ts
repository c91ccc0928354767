import type { NicId, NodeId } from '../core/ids.ts';
import type { BrowserLocation } from '../core/network-environment.ts';
import type { BoundAddress } from '../windows/world.ts';

/** The cluster operation mode, which determines how hosts share the cluster address (B-18). */
export type NlbMode = 'unicast' | 'multicast' | 'igmp';

/** Determines which client connections are directed to the same host (B-14). */
export type NlbAffinity = 'none' | 'single' | 'classC';

/** Which hosts handle a rule's traffic: all hosts, the highest-priority host or none (B-14). */
export type NlbFiltering = 'multiple' | 'single' | 'disabled';

/** A port rule. All hosts must have the same rules (B-13, B-20). */
export interface NlbPortRule {
  readonly from: number;
  readonly to: number;
  readonly protocol: 'tcp' | 'udp' | 'both';
  readonly filtering: NlbFiltering;
  /** Applies only to multiple-host filtering. */
  readonly affinity: NlbAffinity;
}

/** A host's administrative state, regardless of whether the host is reachable. */
export type NlbHostState = 'started' | 'draining' | 'stopped' | 'suspended';

/** `missing` means that a host has missed heartbeats but has not timed out yet (B-3, B-4). */
export type NlbPhase = 'converged' | 'missing' | 'converging';

/** A host control action (B-23 to B-25). */
export type NlbHostAction = 'start' | 'stop' | 'drainstop' | 'suspend' | 'resume';

/** An action that controls a port rule on one host (B-26). */
export type NlbPortAction = 'enable' | 'disable' | 'drain';

/** One host's settings for a port rule (B-13, B-14). */
export interface NlbHostPort {
  /** The first port in the rule's range, which uniquely identifies the rule. */
  readonly from: number;
  /** Load weight from 0 to 100 for multiple-host filtering. Defaults to equal load. */
  readonly load?: number;
  /** Priority for single-host filtering, where 1 is the highest. Defaults to the host priority. */
  readonly handlingPriority?: number;
  /** Absent if the rule is enabled on this host. */
  readonly closed?: 'disabled' | 'draining';
}

export interface NlbHost {
  readonly node: NodeId;
  readonly nic: NicId;
  /** A unique number from 1 to 32, where 1 is the highest priority (B-11). */
  readonly priority: number;
  /** The state that the host enters when Windows starts (B-19). */
  readonly initialState: 'started' | 'stopped' | 'suspended';
  /** Whether a suspended host remains suspended after a restart, overriding `initialState` (B-19). */
  readonly retainSuspended?: boolean;
  /** Set only if the host's rules differ from the cluster's, which prevents it from joining (B-9, B-20). */
  readonly rules?: readonly NlbPortRule[];
  readonly ports?: readonly NlbHostPort[];
}

/** An NLB cluster. Its hosts coordinate packet filtering and need no shared storage or quorum (B-1). */
export interface NlbCluster {
  /** Full Internet name, such as `mail.corp.example`. */
  readonly name: string;
  readonly address: string;
  readonly mask: string;
  /** Additional cluster IP addresses, if any. */
  readonly moreAddresses?: readonly BoundAddress[];
  readonly mode: NlbMode;
  readonly rules: readonly NlbPortRule[];
  /** The hosts, in the order in which they were added. */
  readonly hosts: readonly NlbHost[];
  /** The hosts that share the traffic as of the last convergence (B-8). */
  readonly map: readonly NodeId[];
  /** The target membership of the convergence in progress. Equals `map` at other times. */
  readonly aim: readonly NodeId[];
  /** Whether a network partition has split the hosts into separate clusters (J-16). */
  readonly isSplit: boolean;
  /** The mode whose MAC address the router's static ARP entry holds, if it has one (J-7). */
  readonly staticArp?: NlbMode;
  /** The earlier mode whose MAC address the subnet's clients or the router still have cached (J-10). */
  readonly arpCaches?: Readonly<Partial<Record<BrowserLocation, NlbMode>>>;
}
