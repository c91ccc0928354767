import { randomUUID } from 'node:crypto';
import { chmod, mkdir, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { hostname, userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import type { DiskCopy } from '#files';

const OWNER_ONLY = 0o700;
const RECORD_SUFFIX = '.json';
const COMPUTER_FILE = 'computer.txt';

export const isCopyId = (text: string): boolean => /^[0-9a-f]{32}$/.test(text);
export const isRecordKey = (text: string): boolean => /^[a-z][\w.:-]{0,150}$/.test(text);

/**
 * Names the operating system account. On Windows, the domain of a local account is its computer, so "Student" on
 * two computers is two people, and a domain account is the same person everywhere.
 */
export function getAccountName(): string {
  const domain = process.env['USERDOMAIN'];
  const name = domain === undefined ? getUserName() : `${getUserName()}@${domain}`;
  return name.toLowerCase().replaceAll(/[^\p{L}\p{N}@._-]/gu, (character) => `%${character.codePointAt(0)}`);
}

function getUserName(): string {
  try {
    return userInfo().username;
  } catch {
    // A container can run under a user ID that has no name.
    return `user-${process.getuid?.()}`;
  }
}

const orIfMissing =
  <T>(fallback: T) =>
  (error: NodeJS.ErrnoException): T => {
    if (error.code === 'ENOENT') return fallback;
    throw error;
  };

/** One account's copies: a folder for each browser, with a file for each storage key. */
export class ProgressFolder {
  readonly path: string;
  private readonly dataFolder: string;

  constructor(dataFolder: string, account: string) {
    this.dataFolder = dataFolder;
    this.path = join(dataFolder, 'progress', account);
  }

  /** Lists the copies that contain anything, newest first. */
  async list(): Promise<readonly DiskCopy[]> {
    const ids = (await readdir(this.path).catch(orIfMissing([]))).filter(isCopyId);
    const copies = await Promise.all(ids.map((id) => this.describe(id).catch(orIfMissing(null))));
    return copies.flatMap((copy) => copy ?? []).sort((a, b) => b.savedAt - a.savedAt);
  }

  private async describe(id: string): Promise<DiskCopy | null> {
    const folder = join(this.path, id);
    const keys = (await readdir(folder))
      .filter((name) => name.endsWith(RECORD_SUFFIX))
      .map((name) => name.slice(0, -RECORD_SUFFIX.length).replaceAll('+', ':'))
      .filter(isRecordKey);
    if (keys.length === 0) return null;
    const files = await Promise.all(keys.map((key) => stat(this.fileOf(id, key))));
    const computer = await readFile(join(folder, COMPUTER_FILE), 'utf8').catch(orIfMissing(''));
    return { id, computer, savedAt: Math.max(...files.map(({ mtimeMs }) => Math.floor(mtimeMs))), keys };
  }

  read(id: string, key: string): Promise<Buffer | null> {
    return readFile(this.fileOf(id, key)).catch(orIfMissing(null));
  }

  /** Replaces a record atomically. Returns whether that created the copy. */
  async write(id: string, key: string, content: Buffer): Promise<boolean> {
    // An unchanged file keeps its time, so that a copy's date is that of the latest work.
    if ((await this.read(id, key))?.equals(content)) return false;
    const isNew = await this.createCopy(id);
    const temporary = join(this.path, id, `${randomUUID()}.tmp`);
    try {
      await writeFile(temporary, content, { flush: true });
      await rename(temporary, this.fileOf(id, key));
    } finally {
      await rm(temporary, { force: true });
    }
    return isNew;
  }

  /** Deletes one record, or the whole copy. */
  remove(id: string, key?: string): Promise<void> {
    const path = key === undefined ? join(this.path, id) : this.fileOf(id, key);
    return rm(path, { recursive: true, force: true, maxRetries: 2 });
  }

  private async createCopy(id: string): Promise<boolean> {
    const shared = dirname(this.path);
    // The class server can use the same data folder, and expects a new one to be private.
    await mkdir(this.dataFolder, { recursive: true, mode: OWNER_ONLY });
    // Every account that can write to the data folder needs to add its own folder. Some drives have no modes.
    if ((await mkdir(shared, { recursive: true })) !== undefined)
      await chmod(shared, (await stat(this.dataFolder)).mode).catch(() => {});
    const isNew = (await mkdir(join(this.path, id), { recursive: true, mode: OWNER_ONLY })) !== undefined;
    if (isNew) await writeFile(join(this.path, id, COMPUTER_FILE), hostname());
    return isNew;
  }

  /** Windows does not allow a colon in a file name. */
  private fileOf(id: string, key: string): string {
    return join(this.path, id, key.replaceAll(':', '+') + RECORD_SUFFIX);
  }
}
