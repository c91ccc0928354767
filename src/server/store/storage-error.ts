/** A storage problem that an administrator can fix. The message is one line and includes the remedy. */
export class StorageError extends Error {}

/** The database is temporarily unreachable. Fastify sends `statusCode`, which tells clients to retry. */
export class DatabaseUnavailableError extends StorageError {
  readonly statusCode = 503;
}
