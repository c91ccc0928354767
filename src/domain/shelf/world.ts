import type { DeviceKind, HardwareCertification, PartPort } from '../hardware/world.ts';
import type { ComputerNode } from '../windows/world.ts';

/** A device model on the parts shelf, with the data needed to install it in a rack. */
export interface ShelfDevice {
  readonly model: string;
  readonly deviceKind: DeviceKind;
  readonly heightUnits: number;
  readonly ports: readonly PartPort[];
  readonly uplink: boolean;
  readonly listing: HardwareCertification;
  readonly slots: number;
  /** The remaining quantity, or null if unlimited. */
  readonly left: number | null;
  /** Servers only: the preinstalled Windows edition. */
  readonly edition: ComputerNode['edition'];
  /** Servers only: the preinstalled Windows components (E-33). */
  readonly windowsComponents: ComputerNode['windowsComponents'];
  /** Storage arrays only: the disk sizes in MB. */
  readonly disksMb: readonly number[];
  /** Storage arrays only: whether the array can be one half of a mirrored pair. */
  readonly canMirror?: true;
  /** UPSs only: the runtime on a full battery. */
  readonly batteryMs?: number;
  /** PDUs and UPSs only: the rating, if the level uses ratings. */
  readonly ratingWatts?: number;
  /** Servers only: whether the server becomes a front-end server when it is installed. */
  readonly isFrontEnd?: true;
}

/** An expansion card model on the parts shelf. */
export interface ShelfCard {
  readonly card: string;
  readonly portKind: 'rj45' | 'fc' | 'scsi';
  /** The port name prefix. The device's first unused number is appended, as in `nic2`. */
  readonly prefix: string;
  readonly listing: HardwareCertification;
  readonly left: number | null;
}

/** The parts that a trainee can install. `units` is the rack height. */
export interface Shelf {
  readonly units: number;
  readonly devices: readonly ShelfDevice[];
  readonly cards: readonly ShelfCard[];
}
