import type { TimingProfile } from '../core/timing.ts';
import type { ClientShares } from '../exchange/client-shares.ts';
import type { Mailboxes } from '../exchange/world.ts';
import type { BoughtLicences } from '../goexchange/world.ts';
import type { DeviceSetup } from '../hardware/device-building.ts';
import type { Shelf } from '../hardware/shelf.ts';
import type { CableKind } from '../hardware/world.ts';
import type { ColleagueDeed, Objective, PlannedFault } from '../run/goal.ts';
import type { ComputerSetup } from '../windows/fresh-windows.ts';
import type { Account, Directory, ServicePack, WindowsEdition } from '../windows/world.ts';

/** A disk of an array. */
export interface DiskSetup {
  readonly array: string;
  readonly number: number;
  readonly sizeMb: number;
  /** It has been initialised elsewhere and made a dynamic disk (L-31). */
  readonly dynamic?: boolean;
  /** It has been initialised elsewhere with a GPT (L-33). */
  readonly gpt?: boolean;
}

/** Everything a level gives the engine. The levels folder compiles YAML into it. */
export interface WorldSetup {
  readonly levelId: string;
  /** Instant 0, in ms since midnight of the Monday before it. */
  readonly startsAtMs: number;
  readonly timing: TimingProfile;
  readonly devices: readonly DeviceSetup[];
  /** Parts that the trainee may choose; absent = the room stays as it is. */
  readonly shelf?: Shelf;
  readonly cables: readonly { readonly cableKind: CableKind; readonly from: string; readonly to: string }[];
  readonly disks: readonly DiskSetup[];
  readonly computers: readonly ComputerSetup[];
  readonly directory: Directory;
  /** CDs of Windows that lie in the room; without any nothing can be installed. */
  readonly windowsCds?: readonly WindowsEdition[];
  /** CDs with service packs of Windows that lie in the room. */
  readonly servicePacks?: readonly ServicePack[];
  /** Licences of GOexchange that the house has; absent = as many as it wants. */
  readonly boughtLicences?: BoughtLicences;
  readonly accounts: readonly Omit<Account, 'id'>[];
  readonly mailUsers: number;
  /** EVSs whose mailboxes are known beforehand, by name; the first of all others gets `mailUsers`. */
  readonly mailboxes?: Readonly<Record<string, Mailboxes>>;
  /** How the users get at their mail; all with Outlook where it is absent. */
  readonly clients?: ClientShares;
  /** Names of the front-end servers (B-29). */
  readonly frontEnds?: readonly string[];
  readonly objectives: readonly Omit<Objective, 'metAt'>[];
  readonly deadlineMs: number;
  readonly faults: readonly Omit<PlannedFault, 'state' | 'strikesAt' | 'hit'>[];
  /** What others do while the trainee is there; absent where nobody does. */
  readonly colleagues?: readonly ColleagueDeed[];
}
