import { join } from 'node:path';
import { openSqlite } from '#server';

/** Replaces the random seeds of a lab's seats in a running server's data folder. */
export async function setSeed(folder: string, labId: string, seed: number): Promise<void> {
  const database = openSqlite(join(folder, 'classes.db'));
  await database.queries.updateTable('seats').set({ seed }).where('class', '=', labId).execute();
  await database.close();
}
