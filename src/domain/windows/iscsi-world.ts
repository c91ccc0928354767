import type { DeviceId } from '../core/ids.ts';

/** The configuration of a computer's Microsoft iSCSI initiator (T-18). */
export interface IscsiInitiator {
  /** Target portal addresses, in the order in which they were added. */
  readonly portals: readonly string[];
  readonly targets: readonly IscsiTarget[];
}

/** A storage array to which the initiator is logged on, or will log on when Windows starts. */
export interface IscsiTarget {
  readonly array: DeviceId;
  readonly loggedOn: boolean;
  /** Whether the connection is restored when Windows starts. */
  readonly persistent: boolean;
}
