import type { ClassStore } from '#server';

/** Searches every column of every table, regardless of letter case. Returns the tables that contain any text. */
export async function findInTables({ database }: ClassStore, texts: readonly string[]): Promise<string[]> {
  const found: string[] = [];
  for (const table of await database.tables()) {
    const content = JSON.stringify(await database.all(`select * from ${table}`)).toLowerCase();
    if (texts.some((text) => content.includes(text.toLowerCase()))) found.push(table);
  }
  return found.sort();
}
