import type { SimTime } from '#kernel';
import type { CableId, DeviceId, DiskId, NodeId, PortId } from '../core/ids.ts';

/** The device type, which determines its ports and behavior (L-60 to L-65). */
export type DeviceKind =
  | 'server'
  | 'domainController'
  | 'lanSwitch'
  | 'hub'
  | 'fcSwitch'
  | 'fcHub'
  | 'storageArray'
  | 'powerFeed'
  | 'powerStrip'
  | 'ups';

/** A port's connector type, which determines the cables that fit. */
export type PortKind = 'rj45' | 'fc' | 'scsi' | 'inlet' | 'outlet';

/** A cable type. `crossover` is the orange heartbeat cable that connects two adapters directly. */
export type CableKind = 'lan' | 'crossover' | 'fc' | 'scsi' | 'power';

/** A rack-mounted device. Its power switch position is stored, but its supply is derived from the cables. */
export interface Device {
  readonly id: DeviceId;
  readonly name: string;
  readonly deviceKind: DeviceKind;
  /** The model ID, which selects the device's artwork. */
  readonly model: string;
  readonly rack: string;
  /** The lowest rack unit that the device occupies. Unit 1 is at the bottom. */
  readonly unit: number;
  readonly heightUnits: number;
  readonly ports: readonly PortId[];
  /** The position of the latching power button. Ignored for devices without a button. */
  readonly switchedOn: boolean;
  /** Whether the device has a hardware failure. */
  readonly broken: boolean;
  /** Whether a LAN switch connects to the users, or a power source to the building supply. */
  readonly uplink: boolean;
  /** The hardware certification (L-49). Absent if certified as part of a cluster solution. */
  readonly listing?: 'alone' | 'none';
  /** The number of PCI slots for expansion cards. Absent if none are accessible. */
  readonly slots?: number;
  /** The installed expansion cards, if any. */
  readonly cards?: readonly InstalledCard[];
  /** Set if the device came from the parts shelf and can be returned to it. */
  readonly fromShelf?: true;
  /** The zones on a Fibre Channel switch (T-17). Without zones, all ports can communicate. */
  readonly zones?: readonly Zone[];
  /** Set while a Fibre Channel hub initializes its loop. No traffic passes until this time (T-16). */
  readonly silentUntil?: SimTime;
  /** Set from the loss of power until a switch or storage array has started again. It has no link meanwhile. */
  readonly needsStartup?: true;
  /** Set while a storage array's cache battery is dead, which turns off its write cache (H-40). */
  readonly cacheDisabled?: true;
  /** Set while `cacheDisabled` has a reason other than a failure (HW-24). */
  readonly cacheBattery?: 'removed' | 'charging';
  /** The drive bays of a storage array that has RAID sets or hot spares. */
  readonly bays?: readonly Bay[];
  /** The slots whose part has a "Replace" tag. */
  readonly taggedSlots?: readonly string[];
  /** Set for a Fibre Channel switch whose zones list World Wide Names instead of ports (HW-26). */
  readonly zonesByWwn?: true;
  /** The most that a PDU or UPS can deliver (HW-32). Without a rating, the load has no effect. */
  readonly ratingWatts?: number;
  /** Set while the load exceeds the rating. */
  readonly overloaded?: true;
  /** Set while a PDU's breaker is open (HW-33). */
  readonly tripped?: true;
  /** The battery of a UPS that has an inlet. */
  readonly battery?: Battery;
  /** Set for a storage array that can be one half of a mirrored pair. */
  readonly canMirror?: true;
  /** Set while the device's site is down. The device has no power, whatever its cables and battery. */
  readonly siteDown?: true;
}

/** The rack letters of each site, by site name. */
export type Sites = Readonly<Record<string, readonly string[]>>;

/** A UPS battery. The current charge is computed from the charge at the last change of state. */
export interface Battery {
  /** `off` means that the UPS has never had input power, has run out, has failed or has lost its site. */
  readonly state: 'off' | 'online' | 'onBattery';
  /** The runtime on a full charge at half load. */
  readonly capacityMs: number;
  /** The part of that runtime that remained at `since`. */
  readonly chargeMs: number;
  readonly since: SimTime;
  /** On battery, the runtime at the present load as a percentage of that at half load. Defaults to 100. */
  readonly runtimePercent?: number;
}

export type PartCondition = 'healthy' | 'predictive' | 'failed';

export const raidLevels = ['0', '1', '5', '6', '1+0'] as const;

export type RaidLevel = (typeof raidLevels)[number];

/** The drives behind a shared disk. Each member is identified by the number of its own bay. */
export interface RaidSet {
  readonly level: RaidLevel;
  readonly driveGb: number;
  readonly bays: readonly number[];
}

export interface RaidMember {
  readonly disk: DiskId;
  readonly member: number;
}

/** A physical drive. */
export interface Drive {
  readonly sizeGb: number;
  readonly condition: PartCondition;
  /** The member whose current data is on this drive. */
  readonly holds?: RaidMember;
  /** The member whose data is being rebuilt or copied onto this drive. */
  readonly receives?: RaidMember;
}

export interface Bay {
  readonly array: DeviceId;
  /** Bays are numbered from 1. */
  readonly number: number;
  /** The size of the original drive. */
  readonly sizeGb: number;
  /** Set if a drive in this bay is a hot spare. */
  readonly isSpare?: true;
  readonly drive: Drive | null;
}

/** A cable that has been pulled from one port. It does not occupy either port. */
export interface LooseCable extends Pick<Cable, 'cableKind' | 'broken'> {
  readonly hangsFrom: PortId;
  readonly pulledFrom: PortId;
  /** Set for a replacement that is about to be connected. */
  readonly isBeingInstalled?: true;
}

/** A physical connector on a device. */
export interface Port {
  readonly id: PortId;
  readonly device: DeviceId;
  readonly portKind: PortKind;
  /** The label printed next to the port, such as `NIC1`. */
  readonly label: string;
  /** Whether the port is out of service, which includes both `service` states. */
  readonly broken: boolean;
  /** Set while the port's supply, card or controller is removed, or has been inserted but is not ready. */
  readonly service?: 'removed' | 'starting';
  /** Identifies an HBA that has been replaced or moved. Defaults to the port ID (HW-26). */
  readonly wwn?: string;
  readonly looseCable?: LooseCable;
  /**
   * Set for a power supply whose failure or loss of input has been reported, until it delivers power again.
   */
  readonly isReportedDown?: true;
  /** The SCSI ID of the controller or storage array (T-15). Absent for the factory default. */
  readonly scsiId?: number;
  /** Whether SCSI termination is enabled (T-15). Defaults to true, the factory setting. */
  readonly terminated?: boolean;
  /** Set if the controller terminates the bus only while its server is on (T-15). */
  readonly needsPowerToTerminate?: true;
  /** The IP settings of a storage array's iSCSI port (T-18). Absent for the factory default. */
  readonly portal?: { readonly address: string; readonly mask: string };
}

/** A cable connected at both ends. Unplugging either end turns it into a `LooseCable`. */
export interface Cable {
  readonly id: CableId;
  readonly cableKind: CableKind;
  readonly from: PortId;
  readonly to: PortId;
  /** Set if the cable has failed (HW-28). */
  readonly broken?: true;
}

/** A shared disk in a storage array (L-31 to L-44). */
export interface Disk {
  readonly id: DiskId;
  readonly array: DeviceId;
  /** The disk number in Disk Management, which is the same on every server. */
  readonly number: number;
  /** The size of the volume, or of the whole disk if it has none. */
  readonly sizeMb: number;
  /** Space that the array has added behind the volume, and that the volume does not use yet (H-20). */
  readonly unallocatedMb?: number;
  /** The signature in the first sector, as eight hexadecimal digits. Absent until it changes (H-28). */
  readonly signature?: string;
  /** The previous signature, by which the owner knows the disk for as long as it stays mounted (H-30). */
  readonly mountedAs?: string;
  readonly initialised: boolean;
  /** Set for a dynamic disk, which a cluster cannot use (L-31). Absent for a basic disk. */
  readonly dynamic?: boolean;
  /** Set for a GPT disk, which a 32-bit cluster cannot use (L-33). Absent for an MBR disk. */
  readonly gpt?: boolean;
  readonly volume: Volume | null;
  /** The computers that have explicitly mounted the volume, if any (L-57). Ignored for cluster disks. */
  readonly mountedOn?: readonly NodeId[];
  readonly broken: boolean;
  /** Set if the RAID set has failed, so that the data cannot be recovered from the array (H-42). */
  readonly destroyed?: true;
  /** The LUN mask: the computers that can see the disk (T-17). Defaults to all computers. */
  readonly presentedTo?: readonly NodeId[];
  /** Absent if the disk's drives are not simulated. */
  readonly raid?: RaidSet;
  /** Set if a second array holds a copy of the disk. */
  readonly mirror?: DiskMirror;
}

/** The second copy of a mirrored disk. At least one of the two copies is always current. */
export interface DiskMirror {
  readonly array: DeviceId;
  /** The array whose copy has missed writes. That copy serves no data until it is synchronized. */
  readonly stale?: DeviceId;
  /** Set if the stale copy has failed, and must be repaired before it can be synchronized. */
  readonly failed?: true;
}

/** The single partition on a shared disk. */
export interface Volume {
  /** `RAW` means that the volume is unformatted, or that writes from two computers have corrupted it (L-41, L-56). */
  readonly fileSystem: 'NTFS' | 'FAT32' | 'RAW';
  readonly label: string;
  /** The drive letter without a colon, such as `Q`. Empty if the volume has only a mount point (L-14). */
  readonly letter: string;
  /** The folder in which the volume is mounted, if any. */
  readonly mountedAt?: MountPoint;
  /** The store paths that led to this volume until its mount point was removed. Their files are still on it. */
  readonly strandedPaths?: readonly string[];
  /** Set while the volume's dirty bit is set: the time that `chkdsk` needs to check it (H-1, H-5). */
  readonly dirtyCheckMs?: number;
  /** The offset of a partition that was aligned with `diskpart` (H-141). */
  readonly offsetKb?: number;
  /** Whether the `\MSCS` folder remains from the time when this was the quorum disk. */
  readonly hasOldQuorumFolder?: true;
}

/** A folder on another shared disk in which a volume is mounted (L-14, L-15). */
export interface MountPoint {
  readonly disk: DiskId;
  readonly folder: string;
}

/** An expansion card installed in a device. */
export interface InstalledCard {
  /** The slot number, starting at 1. */
  readonly slot: number;
  readonly card: string;
  readonly port: PortId;
  readonly listing: HardwareCertification;
}

/** A set of Fibre Channel switch ports that can communicate (T-17). Names omit the device prefix. */
export interface Zone {
  readonly name: string;
  readonly ports: readonly string[];
  /** On a switch that zones by WWN, the devices that were connected to those ports when the zone was saved. */
  readonly wwns?: readonly string[];
}

/**
 * How a part appears on the cluster hardware compatibility list: as part of a complete cluster solution, only
 * as an individual component, or not at all (L-49).
 */
export type HardwareCertification = 'cluster' | 'alone' | 'none';

/** A port as defined by a hardware model. */
export interface PartPort {
  readonly name: string;
  readonly portKind: PortKind;
  readonly label: string;
  /** Overrides the factory default ID of a SCSI port (T-15). */
  readonly scsiId?: number;
  readonly terminated?: boolean;
  readonly needsPowerToTerminate?: true;
}
