import pg from 'pg';
import type { Database } from './database.ts';

export const CHANNEL = 'cluster_room';
const RECONNECT_MS = 500;

/** Counts the other processes that have opened a PostgreSQL database. Each has one listener. */
export async function countOtherServers(database: Database): Promise<number> {
  const listeners = 'select 1 from pg_stat_activity where datname = current_database() and query = $1';
  return (await database.all(listeners, `listen ${CHANNEL}`)).length - 1;
}

/**
 * Listens for notifications on a dedicated connection, and reconnects until the returned function is called.
 */
export async function listen(
  config: pg.ClientConfig,
  notify: (message: string) => void,
): Promise<() => Promise<void>> {
  let client: pg.Client;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isClosed = false;

  async function connect(): Promise<void> {
    client = new pg.Client(config);
    // Ignore errors here: each is followed by `end`, which reconnects.
    client.on('error', () => {});
    client.on('notification', ({ payload = '' }) => notify(payload));
    try {
      await client.connect();
      await client.query(`listen ${CHANNEL}`);
    } catch (error) {
      void client.end();
      throw error;
    }
    client.once('end', () => {
      if (!isClosed) notify('disconnected');
      reconnect();
    });
  }

  function reconnect(): void {
    if (!isClosed)
      timer = setTimeout(() => connect().then(() => notify('reconnected'), reconnect), RECONNECT_MS);
  }

  await connect();
  return async () => {
    isClosed = true;
    clearTimeout(timer);
    await client.end();
  };
}
