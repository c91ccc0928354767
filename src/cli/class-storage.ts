import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import {
  type Database,
  findEncodingError,
  openDataFolderDatabase,
  openPostgres,
  StorageError,
} from '#server';
import { exitCodes, type Output } from './output.ts';

export interface StorageOptions {
  readonly data?: string;
  readonly postgres?: string;
}

export const dataFolderOf = ({ data }: StorageOptions): string =>
  resolve(data ?? join(homedir(), '.cluster-room'));

/**
 * Opens the database for `work`, which must close it unless it throws. Storage errors are reported in one
 * line.
 */
export async function openDatabaseAndRun(
  options: StorageOptions,
  access: 'exclusive' | 'shared',
  output: Output,
  work: (database: Database) => Promise<number>,
): Promise<number> {
  let database: Database | undefined;
  try {
    database = await (options.postgres === undefined
      ? openDataFolderDatabase(dataFolderOf(options), access)
      : openPostgres(options.postgres));
    const hasData = (await database.tables()).includes('classes');
    if (access === 'shared' && !hasData)
      throw new StorageError(
        "This database has no Cluster Room data. Specify the server's --data folder or --postgres address.",
      );
    const encodingError = options.postgres === undefined ? null : await findEncodingError(database);
    if (encodingError !== null && !hasData) throw encodingError;
    // An existing installation keeps working, so that its classes can continue and be backed up.
    if (encodingError !== null) output.error(`Warning: ${encodingError.message}`);
    return await work(database);
  } catch (error) {
    await database?.close().catch(() => {});
    if (!(error instanceof StorageError)) throw error;
    output.error(error.message);
    return exitCodes.notWon;
  }
}
