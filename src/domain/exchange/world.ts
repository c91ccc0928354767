import type { SimTime } from '#kernel';
import type { EvsId, NodeId } from '../core/ids.ts';

/** A database of a server with what is in it (L-7). */
export interface MessageStore {
  /** Unique within its storage group. */
  readonly name: string;
  readonly storeKind: 'mailbox' | 'public';
  /** Path of its `.edb`; the streaming file lies beside it (E-4). */
  readonly database: string;
  /** Mailboxes in it; a public folder store has none. */
  readonly mailboxes: number;
  /** Somebody has dismounted it, or has not mounted it since it was made. */
  readonly dismounted?: boolean;
  /** Its files went with their volume: the next mount makes empty ones. */
  readonly filesMissing?: boolean;
  /** Mailboxes of which a move has found items that cannot be read, by the number of those items. They are moved last. */
  readonly corruptMailboxes?: readonly number[];
  /** The server whose public folder store its users open; absent = the one of its own server. */
  readonly publicServer?: EvsId;
  /** By so much its files are larger than those of so many mailboxes usually are; negative: smaller. */
  readonly extraMb?: number;
  /** The node whose GOexchange has dismounted it and works on its files (GX-28). */
  readonly maintainedBy?: NodeId;
  /** When its errors were last corrected (GX-29). */
  readonly correctedAt?: SimTime;
  /** It has been written anew, without the room that held nothing (GX-30). */
  readonly defragmented?: boolean;
  /** When a Preventative Maintenance of it was last completed (GX-17). */
  readonly maintainedAt?: SimTime;
  /** What a defragmentation that lost its disk has left beside it (GX-48). */
  readonly halfFileMb?: number;
  /** A correction was torn off in it: it does not mount before one is completed (GX-48). */
  readonly damaged?: boolean;
}

/** A storage group: databases that share one set of transaction logs (L-5, L-7). */
export interface StorageGroup {
  /** Unique on its server. */
  readonly name: string;
  /** Transaction log location. */
  readonly logPath: string;
  /** System path location: checkpoint and temporary database. */
  readonly systemPath: string;
  readonly stores: readonly MessageStore[];
  /** Its log drive is full: all of its databases are offline although the store's resource is online (F-19). */
  readonly halted?: boolean;
  /** The node had no room for it when the store last came online (L-5, L-6). */
  readonly surplus?: boolean;
}

/** Protocols of a server with a virtual server of their own (E-16 to E-19). */
export type MailProtocol = 'smtp' | 'http' | 'pop3' | 'imap4';

/** What is set on a protocol's virtual server; absent where nothing was changed. */
export interface ProtocolSettings {
  /** It listens on (All Unassigned) instead of the address of the Exchange virtual server (E-74). */
  readonly unassigned?: boolean;
  /** Folder of its protocol log; absent while logging is off (E-73). */
  readonly logDirectory?: string;
  /** Browsers must come by SSL, for which each node needs a certificate (E-75). */
  readonly requireSsl?: boolean;
  /** The node on which it last wrote its log. */
  readonly loggedOn?: NodeId;
}

/** The mailboxes of one EVS. */
export interface Mailboxes {
  readonly users: number;
  readonly storageGroups: number;
  /** Size of each mailbox store; absent = what its mailboxes usually take. */
  readonly storeMb?: number;
}

/** An Exchange virtual server as the organisation knows it (E-1, E-2). */
export interface ExchangeVirtualServer {
  readonly id: EvsId;
  /** The network name that the users' Outlook knows. */
  readonly name: string;
  readonly group: `grp:${string}`;
  readonly administrativeGroup: string;
  readonly routingGroup: string;
  readonly dataDirectory: string;
  /** Mailboxes of all its stores. */
  readonly users: number;
  /** In the order in which they were made, which is that in which they are mounted (L-5). */
  readonly storageGroups: readonly StorageGroup[];
  /** Settings of protocols that somebody has changed; absent before the first. */
  readonly protocols?: Readonly<Partial<Record<MailProtocol, ProtocolSettings>>>;
  /** Nobody watches its MTA any more; by itself every server's is watched (E-72). */
  readonly mtaUnwatched?: boolean;
  /** Exchange 2000, not upgraded yet; absent = Exchange 2003 (E-77). */
  readonly version?: '2000';
  /** Whole minutes for which it has run without a domain controller (O-52 to O-57); absent while it has one. */
  readonly directoryAway?: { readonly minutes: number };
  /** When the users first had their mail; null until then. From here on they count. */
  readonly inServiceSince: SimTime | null;
}
