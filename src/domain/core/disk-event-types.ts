/** The data of the events about LUNs, disk signatures and volume checks. */
export interface DiskEventDataByType {
  'array.raidFailed': { array: string; disk: number };
  'array.cacheDisabled': { array: string };
  'array.cacheEnabled': { array: string };
  'disk.grown': { disk: number; array: string; byMb: number };
  'disk.replaced': { disk: number; array: string };
  'disk.signatureWritten': { node: string; disk: number; signature: string };
  'volume.extended': { disk: number; volume: string; sizeMb: number };
  'volume.checkStarted': { resource: string; group: string; node: string; volume: string };
  'volume.repaired': { node: string; volume: string };
  'localDrive.attached': { node: string };
  'localDrive.letterChanged': { node: string; letter: string };
  'resource.signatureNotFound': { resource: string; group: string; node: string; signature: string };
  'resource.volumeUnreadable': { resource: string; group: string; node: string };
  'resource.diskReplaced': { resource: string; by: string };
  'exchange.drivePathMissing': { resource: string; group: string; node: string };
}
