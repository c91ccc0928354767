import type { SimTime } from '#kernel';
import type { WindowsLogName } from '../../records/windows-event-catalog.ts';
import type { WeaknessId } from '../weaknesses/weakness-id.ts';

/** An entry in one of a computer's event logs. Without `computer`, any computer can log it. */
interface EventClue {
  readonly kind: 'event';
  readonly id: number;
  readonly computer?: string | undefined;
}

/** A line in cluster.log. `entry` is the line's message key. */
interface ClusterLogClue {
  readonly kind: 'clusterLog';
  readonly entry: string;
  readonly computer?: string | undefined;
}

/** Evidence that can be observed only while the cause is present. */
export type StateClue =
  /** The output `shows` or `lacks` a name or number. With neither field, the command fails. */
  | {
      readonly kind: 'command';
      readonly computer: string;
      readonly line: string;
      /** The line to type into an interactive program, such as `telnet`. */
      readonly input?: string | undefined;
      readonly shows?: string | undefined;
      readonly lacks?: string | undefined;
    }
  /** Cluster Administrator shows the object in an abnormal state. */
  | { readonly kind: 'node'; readonly name: string; readonly state: 'Down' | 'Paused' }
  | {
      readonly kind: 'resource';
      readonly name: string;
      readonly state: 'Offline' | 'Failed' | 'Online Pending';
    }
  /** A node is missing from the resource's possible owners. */
  | { readonly kind: 'possibleOwners'; readonly name: string }
  /** The network's role excludes heartbeats. */
  | { readonly kind: 'networkRole'; readonly name: string }
  /** The virtual server has a dismounted mailbox store. */
  | { readonly kind: 'store'; readonly name: string }
  /** The virtual server's HTTP virtual server requires SSL. */
  | { readonly kind: 'sslRequired'; readonly name: string }
  /** The virtual server's HTTP virtual server has no host header for the name that browsers use. */
  | { readonly kind: 'hostHeader'; readonly name: string }
  /** The router's ARP table has no valid entry for the NLB cluster. */
  | { readonly kind: 'routerArp'; readonly name: string }
  /** The switch floods the NLB cluster's traffic to the other servers. */
  | { readonly kind: 'switchFlooding'; readonly name: string }
  /** The NLB host is stopped. */
  | { readonly kind: 'nlbHost'; readonly name: string }
  /** The port has no cable. */
  | { readonly kind: 'emptyPort'; readonly name: string }
  /** The port has a cable, but its link light is off. */
  | { readonly kind: 'linkLight'; readonly name: string }
  /** The device is not running. */
  | { readonly kind: 'powerLight'; readonly name: string }
  /** All of the device's power cables lead to the same power source. */
  | { readonly kind: 'sharedFeed'; readonly name: string }
  /** One of the device's power cables leads to this feed, PDU or UPS. */
  | { readonly kind: 'powerCord'; readonly name: string; readonly source: string }
  /** The part's LED is steady amber, or flashes amber. */
  | { readonly kind: 'amberLed' | 'flashingLed'; readonly name: string }
  | { readonly kind: 'trippedBreaker'; readonly name: string }
  /** The server's system disk shows a fault LED. */
  | { readonly kind: 'systemDisk'; readonly name: string }
  /** The computer's screen shows that Windows has stopped responding. */
  | { readonly kind: 'screen'; readonly name: string }
  /** A console shows the setting behind a weakness of the object. */
  | {
      readonly kind: 'weakness';
      readonly weakness: WeaknessId;
      readonly name: string;
      readonly console: string;
    }
  /** The "At risk" indicator reports that no other node can take over. */
  | { readonly kind: 'nodeRisk' };

/** Evidence of a cause, as a level declares it. `{hit}` stands for the target of the cause's fault. */
export type Clue = EventClue | ClusterLogClue | StateClue;

/** A clue in one run, with its placeholders resolved and its log entry found. */
export type LocatedClue = { readonly cause: string } & (
  | StateClue
  | (EventClue & { readonly computer: string; readonly at: SimTime; readonly log: WindowsLogName })
  | (ClusterLogClue & { readonly computer: string; readonly at: SimTime; readonly component: string })
);
