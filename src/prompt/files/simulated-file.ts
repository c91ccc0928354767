import type { ExchangeVirtualServer, StorageGroup } from '#domain';
import type { DataFile, StoreWithStorageGroup } from '#domain/selectors';
import { DAY_MS } from '#kernel';

export const BYTES_PER_MIB = 1_048_576;

/** The timestamp of everything that was created before the simulation began: 30 days earlier [SIM]. */
export const INSTALLED_AT = -30 * DAY_MS;

/** The part of a virtual server's data that a file represents. */
export type FileOrigin = { readonly evs: ExchangeVirtualServer } & (
  | {
      readonly kind: 'log';
      readonly group: StorageGroup;
      readonly signature: number;
      readonly generation: number;
      /** The name that the database engine gave the log, and the pattern to which it was renamed since. */
      readonly originalName: string;
      readonly mask?: string | undefined;
      readonly isLocked: boolean;
    }
  | { readonly kind: 'restoreEnvironment'; readonly placed: StoreWithStorageGroup }
  | { readonly kind: 'data'; readonly file: DataFile; readonly isLocked: boolean }
);

/** A file, described from the simulation state. */
export interface SimulatedFile {
  readonly name: string;
  readonly bytes: number;
  /** The simulated time of the last write. */
  readonly writtenAt: number;
  /** The contents. Absent for a binary file. */
  readonly lines?: readonly string[];
  /** Set for a working copy of the cluster database. */
  readonly isHive?: true;
  readonly origin?: FileOrigin;
}

/** A folder and some of its files. Several entries can have the same path. Parent folders are implied. */
export interface FolderContents {
  readonly path: string;
  readonly listFiles?: () => readonly SimulatedFile[];
}

export function textFile(name: string, lines: readonly string[], writtenAt: number): SimulatedFile {
  return { name, lines, writtenAt, bytes: lines.reduce((sum, line) => sum + line.length + 2, 0) };
}

export function binaryFile(name: string, mb: number, writtenAt: number, origin?: FileOrigin): SimulatedFile {
  const file = { name, bytes: Math.round(mb * BYTES_PER_MIB), writtenAt };
  return origin === undefined ? file : { ...file, origin };
}
