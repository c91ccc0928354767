import type { DiskId } from '../core/ids.ts';
import type { World } from '../core/world.ts';
import type { Disk } from './world.ts';

/** Derives a signature that looks random. Different numbers below 2^32 give different signatures. */
export const deriveSignature = (seed: number): string =>
  (Math.imul(seed + 0x51ed, 0x9e3779b1) >>> 0).toString(16).toUpperCase().padStart(8, '0');

/** Returns the signature that is written on the disk (H-28). */
export const getDiskSignature = ({ signature, number }: Disk): string => signature ?? deriveSignature(number);

interface DiskParameters {
  readonly disk?: DiskId;
  readonly signature?: string | undefined;
}

/** Returns the signature that a Physical Disk resource looks for, or an empty string if it has no disk. */
export function getExpectedSignature(world: World, { disk, signature }: DiskParameters): string {
  const row = disk === undefined ? undefined : world.entities.disk[disk];
  return signature ?? (row === undefined ? '' : deriveSignature(row.number));
}

/** Whether the cluster recognizes the disk of a Physical Disk resource by its signature (H-30). */
export function isSignatureRecognized(world: World, parameters: DiskParameters): boolean {
  const row = parameters.disk === undefined ? undefined : world.entities.disk[parameters.disk];
  if (row?.signature === undefined && parameters.signature === undefined) return true;
  return (
    row !== undefined && (row.mountedAs ?? getDiskSignature(row)) === getExpectedSignature(world, parameters)
  );
}

/** Returns the parameters with which a new Physical Disk resource identifies a disk. */
export const toDiskParameters = ({ id, signature, mountedAs }: Disk): DiskParameters =>
  signature === undefined ? { disk: id } : { disk: id, signature: mountedAs ?? signature };
