import type { CableKind } from '../hardware/world.ts';

/** An Exchange Virtual Server on the design sheet. Each node that it names needs an Exchange license. */
export interface VirtualServerPlan {
  readonly activeNode: string;
  /** The other possible owners, in order of preference. */
  readonly standbyNodes: readonly string[];
}

export type DesignRaidLevel = '5' | '1+0' | '6';

/** The choices in a design that are not hardware. */
export interface DesignSheet {
  readonly quorum: 'disk' | 'majorityNodeSet';
  /** The storage array that holds the shared disks. Null selects the first array. */
  readonly array: string | null;
  /** The array that mirrors it, if any. */
  readonly mirror: string | null;
  /** The RAID level of the database disks. Defaults to RAID 5. */
  readonly raid?: DesignRaidLevel | undefined;
  readonly hasHotSpare?: boolean | undefined;
  /** The users are divided evenly among these servers. */
  readonly virtualServers: readonly VirtualServerPlan[];
  /** The number of failovers that each virtual server is allowed within its failover period (P-2). */
  readonly failoverThreshold: number;
  readonly allowsFailback: boolean;
  /** The commands to replay after the build. Typed loosely because `Command` is in the engine layer. */
  readonly consoleChanges: readonly { readonly type: string }[];
}

/** A complete design. It omits the devices that the customer already owns, but includes their cables. */
export interface Design {
  readonly devices: readonly {
    readonly name: string;
    readonly model: string;
    readonly rack: string;
    readonly unit: number;
  }[];
  /** The expansion cards in the order of installation, which determines their port names. */
  readonly cards: readonly { readonly device: string; readonly slot: number; readonly card: string }[];
  readonly cables: readonly { readonly kind: CableKind; readonly from: string; readonly to: string }[];
  readonly sheet: DesignSheet;
}

/** A design that the trainee has tested. Attempts are numbered from 1. */
export interface DesignAttempt {
  readonly number: number;
  readonly design: Design;
}

/** The state of a design challenge. The hardware of the current design is the world's own. */
export interface ChallengeState {
  readonly sheet: DesignSheet;
  /** The most recent attempts, in the order in which they were last tested. */
  readonly attempts: readonly DesignAttempt[];
  /** The number of the attempt with the best scores. Null until one is marked. */
  readonly best: number | null;
  readonly submitted: Design | null;
}
