import type { SimTime } from '#kernel';
import type { DeviceId, EvsId, NodeId, StoreId } from '../core/ids.ts';
import type { ServicePack } from '../windows/world.ts';
import type {
  BackupPolicy,
  LogStream,
  ServerDatabaseFields,
  StoreDatabaseFields,
} from './databases/world.ts';

/** A mailbox or public folder database (L-7). Its statechart records whether it is mounted or in use. */
export interface MessageStore extends StoreDatabaseFields {
  readonly id: StoreId;
  /** The store name, which is unique within its storage group. */
  readonly name: string;
  readonly storeKind: 'mailbox' | 'public';
  /** The path of the `.edb` file. The streaming file is in the same folder (E-4). */
  readonly database: string;
  /** The number of mailboxes. Always 0 for a public folder store. */
  readonly mailboxes: number;
  /**
   * The number of corrupted items in each mailbox that an earlier move skipped. These mailboxes are moved
   * last.
   */
  readonly corruptMailboxes: readonly number[];
  /** The server that hosts the default public store. Defaults to this store's own server. */
  readonly publicServer?: EvsId;
  /** The time at which Preventative Maintenance last completed (GX-17), or null if it never has. */
  readonly maintainedAt: SimTime | null;
}

/** A storage group: databases that share one set of transaction logs (L-5, L-7). */
export interface StorageGroup {
  /** The storage group name, which is unique on its server. */
  readonly name: string;
  /** Transaction log location. */
  readonly logPath: string;
  /** The folder for the checkpoint file and the temporary database. */
  readonly systemPath: string;
  readonly stores: readonly MessageStore[];
  readonly logs: LogStream;
  /** Whether the checkpoint file is in the system folder. Mounting a store creates it (D-4). */
  readonly hasCheckpoint: boolean;
  /** Whether committed logs are dropped without a backup (D-5). */
  readonly circularLogging?: true;
  /**
   * Whether the log drive is full. All databases in the group are then offline, although the Information
   * Store resource stays online (F-19).
   */
  readonly halted?: boolean;
  /**
   * Whether the group exceeded the node's storage group limit when the Information Store last came online
   * (L-5, L-6).
   */
  readonly surplus?: boolean;
}

/** The protocols that have their own protocol virtual server (E-16 to E-19). */
export type MailProtocol = 'smtp' | 'http' | 'pop3' | 'imap4';

/** The settings of a protocol virtual server. Absent fields have their default values. */
export interface ProtocolSettings {
  /** Whether the protocol listens on (All Unassigned) instead of the EVS address (E-74). */
  readonly unassigned?: boolean;
  /** The protocol log folder. Absent if logging is disabled (E-73). */
  readonly logDirectory?: string;
  /** Whether browsers must use SSL, which requires a certificate on each node (E-75). */
  readonly requireSsl?: boolean;
  /** Whether browsers log on through a form (J-37). */
  readonly formsAuthentication?: true;
  /** The names besides the EVS's own to which its Web site answers (I-45). */
  readonly hostHeaders?: readonly string[];
  /** Host headers that were set in IIS. They apply until Active Directory overwrites them (I-46). */
  readonly iisHostHeaders?: readonly string[];
  /** The node on which the log was last written. */
  readonly loggedOn?: NodeId;
}

/** The initial mailbox layout of an EVS. */
export interface InitialMailboxLayout {
  readonly users: number;
  readonly storageGroups: number;
  /** The size of each mailbox store. Defaults to the standard size for its number of mailboxes. */
  readonly storeMb?: number;
  /** The start of the simulated log history. For the default, see `getLogHistoryStart`. */
  readonly logsFromMs?: number;
  /** Defaults to the world's policy. */
  readonly backupPolicy?: BackupPolicy;
}

/** An Exchange Virtual Server (EVS) as it is registered in the Exchange organization (E-1, E-2). */
export interface ExchangeVirtualServer extends ServerDatabaseFields {
  readonly id: EvsId;
  /** The network name that Outlook clients connect to. */
  readonly name: string;
  readonly group: `grp:${string}`;
  readonly administrativeGroup: string;
  readonly routingGroup: string;
  readonly dataDirectory: string;
  /** The total number of mailboxes in all stores. */
  readonly users: number;
  /** The storage groups in creation order, which is also the mount order (L-5). */
  readonly storageGroups: readonly StorageGroup[];
  /** The recovery storage group (D-50). `recovers` names the storage group that its stores come from. */
  readonly recoveryGroup?: StorageGroup & { readonly recovers?: string };
  /** Protocol settings. Absent until one is changed. */
  readonly protocols?: Readonly<Partial<Record<MailProtocol, ProtocolSettings>>>;
  /** Whether MTA monitoring has been turned off. It is on by default for every server (E-72). */
  readonly mtaUnwatched?: boolean;
  /** Set for an Exchange 2000 server that has not been upgraded. Absent for Exchange 2003 (E-77). */
  readonly version?: '2000';
  /** The service pack that Active Directory records for the server (Y-11). Absent for the original release. */
  readonly servicePack?: ServicePack;
  /** The node on which an upgrade of this server is blocked by another upgrade (Y-15). */
  readonly upgradeBlockedOn?: NodeId;
  /**
   * How long the server has run without a domain controller, in whole minutes (O-52 to O-57). Absent if there
   * is no directory outage.
   */
  readonly directoryAway?: { readonly minutes: number };
  /** The symptoms that users notice although the server is up, if any. */
  readonly complaints?: readonly Complaint[];
  /** The domain controllers entered on the Directory Access tab. Absent for automatic discovery (O-48). */
  readonly directoryServers?: readonly DeviceId[];
  /**
   * The time at which users first had mailbox access, or null before that. Downtime is counted from this
   * time.
   */
  readonly inServiceSince: SimTime | null;
}

/** A problem that users report while their server is up (F2-26, F2-38, F2-41, F2-52, F2-58, J-33). */
export type Complaint = 'disconnects' | 'serverNotFound' | 'noWebSite' | 'repeatedLogon' | 'slow';
