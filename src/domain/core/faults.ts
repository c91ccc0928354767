import type { FirewallTraffic } from './network-environment.ts';

/**
 * Has a key for each fault kind. `run/faults/fault-specs.ts` adds the keys through declaration merging, because
 * the specs depend on `World`, which in turn contains fault kinds.
 */
// biome-ignore lint/suspicious/noEmptyInterface: Only an interface supports declaration merging.
export interface FaultKindRegistry {}

/** The fault kinds that the engine can inject. */
export type FaultKind = keyof FaultKindRegistry & string;

/** The target of a fault. `ownerOfEvs` and `ownerOfGroup` are resolved when the fault occurs. */
export type FaultTarget =
  | { readonly kind: 'node'; readonly node: string }
  | { readonly kind: 'ownerOfEvs' }
  | { readonly kind: 'ownerOfGroup'; readonly group: string }
  | { readonly kind: 'port'; readonly port: string }
  | { readonly kind: 'device'; readonly device: string }
  /** A replaceable part such as `ARRAY1/bay3`, or a feed, PDU or UPS. */
  | { readonly kind: 'part'; readonly part: string }
  | { readonly kind: 'site'; readonly site: string }
  | { readonly kind: 'disk'; readonly letter: string }
  | {
      readonly kind: 'resource';
      readonly resource: string;
      readonly seenBy?: 'looksAlive' | 'isAlive';
      /** For the `dirty` fault, the time needed to check the volume. */
      readonly takesMs?: number;
      /** For the `letterTaken` fault, the node on which the letter is taken. */
      readonly node?: string;
    }
  | { readonly kind: 'network'; readonly network: string; readonly between?: readonly (readonly string[])[] }
  /** An EVS. Database faults affect its first mailbox store, unless `storageGroup` or `store` selects another. */
  | {
      readonly kind: 'evs';
      readonly evs: string;
      readonly storageGroup?: string;
      readonly store?: string;
      /** For the `replay` fault, the time needed to replay the transaction logs. */
      readonly takesMs?: number;
      /** For the `mailLoop` fault, the amount of logs that it writes. */
      readonly writesMb?: number;
    }
  /** A cluster-wide target that needs no name: the quorum, DNS or Active Directory. */
  | {
      readonly kind: 'cluster';
      /** For the `firewall` fault, the groups of nodes that it separates and the traffic that it blocks. */
      readonly between?: readonly (readonly string[])[];
      readonly blocks?: readonly FirewallTraffic[];
    };
