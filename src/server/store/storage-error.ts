/** A storage problem that an administrator can fix. The message is one line and includes the remedy. */
export class StorageError extends Error {
  /** The code in an error response. The client has a localized message for each code. */
  readonly code: 'failed' | 'diskFull' | 'databaseEncoding' | 'databaseDamaged' | 'erasurePending' = 'failed';
}

/** The database is temporarily unreachable. Fastify sends `statusCode`, which tells clients to retry. */
export class DatabaseUnavailableError extends StorageError {
  readonly statusCode = 503;
}

/** Writes fail until space is freed. Clients keep their data and retry. */
export class DiskFullError extends StorageError {
  override readonly code = 'diskFull';
  readonly statusCode = 507;

  constructor(database: string) {
    super(`The disk that holds ${database} is full. Free up space on that disk, and then try again.`);
  }
}

/** Stored data cannot be read. The remedy depends on how the server was started, so the caller adds it. */
export class DatabaseDamagedError extends StorageError {
  override readonly code = 'databaseDamaged';
  /** The damage is in the database's files, and not only in the content of a row. */
  readonly isInStorage: boolean;

  constructor(reason: string, isInStorage = false) {
    super(`The database is damaged. ${reason}`);
    this.isInStorage = isInStorage;
  }
}

export class ErasurePendingError extends StorageError {
  override readonly code = 'erasurePending';

  constructor() {
    super('A trainee was erased, but a copy remains in the data folder. The server will try again.');
  }
}

/** A PostgreSQL database does not use UTF8, so it cannot store every name. */
export class DatabaseEncodingError extends StorageError {
  override readonly code = 'databaseEncoding';

  constructor(encoding: string) {
    super(
      `The PostgreSQL database uses ${encoding}, but UTF8 is required to store all names. Create a database with "createdb --encoding=UTF8 --locale=C --template=template0 NAME", and use it instead. To move existing data, run "cluster-room class backup" on the old database and "cluster-room class restore" on the new one.`,
    );
  }
}
