import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { newId } from '../secrets.ts';
import { OWNER_ONLY_MODES } from '../store/data-folder.ts';
import type { ErasureRequest } from '../store/erasures.ts';
import { StorageError } from '../store/storage-error.ts';

const SNAPSHOTS = 'snapshots';
/** Lists the erasures that have reached the snapshots, by their random IDs. */
const ERASURES = 'erasures.txt';
const ENTRY_PATTERN = /^(\d+)-((daily|upgrade|damaged|replaced)[\w-]*)(?:\.backup)?$/;
const PARTIAL_SUFFIX = '.partial';
const REQUEST_SUFFIX = '.erasure';

/**
 * `damaged` is a snapshot of a database that has unreadable rows. `replaced` is the data that a restore has set
 * aside, which can hold the only copy of recent work.
 */
type EntryKind = 'daily' | 'upgrade' | 'damaged' | 'replaced';

const KEPT_COUNTS: Readonly<Record<EntryKind, number>> = {
  daily: 7,
  upgrade: 2,
  damaged: 1,
  replaced: Number.POSITIVE_INFINITY,
};

interface Entry {
  readonly path: string;
  readonly number: number;
  readonly kind: EntryKind;
  /** The kind, followed by the day or the schema. */
  readonly label: string;
}

const readNames = (path: string): readonly string[] => (existsSync(path) ? readdirSync(path) : []);

const remove = (path: string) => rm(path, { recursive: true, force: true, maxRetries: 3 });

/** The snapshots of one database. They are ordered by number and kept by count, so a wrong clock deletes none. */
export class SnapshotFolder {
  readonly dataFolder: string;
  readonly path: string;

  /** @param postgresName keeps apart the databases that are used with the same data folder */
  constructor(dataFolder: string, postgresName?: string) {
    this.dataFolder = dataFolder;
    const suffix = postgresName === undefined ? '' : `-postgres-${postgresName.replace(/[^\w-]/g, '_')}`;
    this.path = join(dataFolder, SNAPSHOTS + suffix);
  }

  /** Returns all entries, newest first. */
  private list(): readonly Entry[] {
    return readNames(this.path)
      .flatMap((name) => {
        const [, number, label = '', kind] = ENTRY_PATTERN.exec(name) ?? [];
        const path = join(this.path, name);
        return number === undefined ? [] : { path, number: Number(number), kind: kind as EntryKind, label };
      })
      .sort((a, b) => b.number - a.number);
  }

  private create(): void {
    try {
      mkdirSync(this.path, { recursive: true, mode: OWNER_ONLY_MODES.folder });
    } catch (error) {
      throw new StorageError(
        `${this.path} cannot be created (${(error as NodeJS.ErrnoException).code}). Check that the data folder is writable and has enough free space.`,
      );
    }
  }

  /** Whether the database has held data before. */
  hasEntries(): boolean {
    return this.list().length > 0;
  }

  /** Returns the snapshots of an undamaged database, newest first. `takenAt` is in wall-clock ms. */
  listGood(): readonly { readonly path: string; readonly takenAt: number }[] {
    return this.list()
      .filter(({ kind }) => kind === 'daily' || kind === 'upgrade')
      .map(({ path }) => ({ path, takenAt: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }));
  }

  /** Returns the path for the next entry. */
  getNextPath(label: EntryKind | `${EntryKind}-${string}`, extension: '.backup' | '' = '.backup'): string {
    this.create();
    const number = (this.list()[0]?.number ?? 0) + 1;
    return join(this.path, `${String(number).padStart(6, '0')}-${label}${extension}`);
  }

  /** Deletes what an interrupted snapshot has left behind. */
  async removePartialFiles(): Promise<void> {
    for (const name of readNames(this.path))
      if (name.endsWith(PARTIAL_SUFFIX)) await remove(join(this.path, name));
  }

  /** Keeps only the last snapshot of each day and schema, and only a few of each kind. */
  async rotate(): Promise<void> {
    const kept: Entry[] = [];
    for (const entry of this.list()) {
      const newer = kept.filter(({ kind }) => kind === entry.kind);
      const isSuperseded = entry.kind !== 'replaced' && newer.some(({ label }) => label === entry.label);
      if (isSuperseded || newer.length >= KEPT_COUNTS[entry.kind]) await remove(entry.path);
      else kept.push(entry);
    }
  }

  /** Deletes every entry but one. */
  async keepOnly(kept: string): Promise<void> {
    for (const { path } of this.list()) if (path !== kept) await remove(path);
  }

  /** Stores a request outside the database, where a restore cannot undo it. Returns its path. */
  addRequest(request: ErasureRequest): string {
    this.create();
    const path = join(this.path, newId() + REQUEST_SUFFIX);
    writeFileSync(`${path}.new`, JSON.stringify(request), { mode: OWNER_ONLY_MODES.file, flush: true });
    renameSync(`${path}.new`, path);
    return path;
  }

  /** Lists the erasures that were requested but may not have reached the snapshots. */
  listRequests(): readonly { readonly path: string; readonly request: ErasureRequest }[] {
    return readNames(this.path)
      .filter((name) => name.endsWith(REQUEST_SUFFIX))
      .map((name) => join(this.path, name))
      .map((path) => ({ path, request: JSON.parse(readFileSync(path, 'utf8')) }));
  }

  hasErasure(id: string): boolean {
    const file = join(this.path, ERASURES);
    return existsSync(file) && readFileSync(file, 'utf8').includes(id);
  }

  addErasure(id: string): void {
    this.create();
    appendFileSync(join(this.path, ERASURES), `${id}\n`, { mode: OWNER_ONLY_MODES.file, flush: true });
  }
}
