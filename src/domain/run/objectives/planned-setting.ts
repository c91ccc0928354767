import type { NlbMode } from '../../balancing/world.ts';
import type { RepeatInterval } from '../../goexchange/world.ts';

/** A value from a level's written plan that an objective requires. Evaluated in `plan-deviations.ts`. */
export type PlannedSetting =
  /** A network connection on any adapter. Without `gateway` or `dns`, it must have none. */
  | {
      readonly kind: 'connection';
      readonly node: string;
      readonly address: string;
      readonly mask: string;
      readonly gateway?: string | undefined;
      readonly dns?: string | undefined;
    }
  /** The account has a permanent password, and the cluster, if there is one, runs under it. */
  | { readonly kind: 'serviceAccount'; readonly name: string; readonly password?: string | undefined }
  | { readonly kind: 'powerFeeds'; readonly node: string }
  /** No local drive has this drive letter, which belongs to a shared disk (H-36). */
  | { readonly kind: 'reservedLetter'; readonly letter: string }
  | { readonly kind: 'volume'; readonly disk: number; readonly letter: string }
  /** A Network Name resource and the IP Address resource that it depends on. */
  | {
      readonly kind: 'networkName';
      readonly name: string;
      readonly address: string;
      readonly mask: string;
      readonly spareAddress?: string | undefined;
    }
  /** `resource` is a drive letter or the type of a quorum resource that needs no shared disk. */
  | { readonly kind: 'quorum'; readonly resource: string }
  /** Every cluster node must be a possible owner of the resource. */
  | { readonly kind: 'resource'; readonly resourceType: string; readonly group: string }
  | { readonly kind: 'possibleOwners'; readonly resource: string; readonly nodes: readonly string[] }
  | { readonly kind: 'programFiles'; readonly path: string }
  | { readonly kind: 'databases'; readonly evs: string; readonly folder: string }
  /** `database` and `logs` are drive letters. The system files belong with the logs. */
  | {
      readonly kind: 'mailboxStore';
      readonly evs: string;
      readonly database: string;
      readonly logs: string;
      readonly mailboxes?: number | undefined;
    }
  /** `hosts` lists the hosts in order of priority. */
  | {
      readonly kind: 'nlbCluster';
      readonly name: string;
      readonly address: string;
      readonly mask: string;
      readonly mode: NlbMode;
      readonly ports: readonly number[];
      readonly hosts: readonly string[];
    }
  | { readonly kind: 'maintenanceJob'; readonly every: RepeatInterval; readonly startsAt: string };
