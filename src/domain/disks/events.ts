/** The payload of each event that this subject logs. */
export interface DiskEvents {
  'disk.initialised': { disk: number };
  'disk.madeBasic': { disk: number };
  'disk.madeMbr': { disk: number };
  'disk.madeDynamic': { disk: number };
  'disk.grown': { disk: number; array: string; byMb: number };
  'disk.replaced': { disk: number; array: string };
  'disk.signatureWritten': { node: string; disk: number; signature: string };
  'volume.partitionCreated': { disk: number };
  /** A volume was formatted. `volume` is a drive such as `S:` or a mount point path. */
  'volume.formatted': { disk: number; volume: string; label: string };
  'volume.deleted': { disk: number; volume: string };
  'volume.converted': { disk: number; volume: string };
  /** Several computers wrote to the volume (L-41, L-56). Each of them logs V-57 (55). */
  'volume.corrupted': { node: string; disk: number; volume: string };
  /** The volume was mounted in a folder on another disk (L-14). */
  'volume.mounted': { disk: number; path: string };
  'volume.unmounted': { disk: number; path: string };
  /** The drive letter was removed, and the volume keeps its data (L-14). */
  'volume.letterRemoved': { disk: number; letter: string; node: string };
  'volume.extended': { disk: number; volume: string; sizeMb: number };
  'array.raidFailed': { array: string; disk: number };
  'array.cacheDisabled': { array: string };
  'array.cacheEnabled': { array: string };
  'localDrive.attached': { node: string };
  'localDrive.letterChanged': { node: string; letter: string };
}
