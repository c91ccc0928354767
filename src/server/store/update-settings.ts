import type { ClassSettings } from '#classroom';
import type { Queries } from './database.ts';
import { fromJson, toJson } from './json.ts';

/**
 * Merges the result of `change` into a class's settings, and does nothing if the class does not exist. If another
 * request changes the settings first, `change` is called again with the new ones.
 */
export async function updateClassSettings(
  db: Queries,
  id: string,
  change: (settings: ClassSettings) => Partial<ClassSettings>,
): Promise<void> {
  for (;;) {
    const row = await db.selectFrom('classes').select('settings').where('id', '=', id).executeTakeFirst();
    if (row === undefined) return;
    const stored = fromJson(row.settings);
    const settings = toJson({ ...stored, ...change(stored) });
    if (settings === row.settings) return;
    const { numUpdatedRows } = await db
      .updateTable('classes')
      .set({ settings })
      .where('id', '=', id)
      .where('settings', '=', row.settings)
      .executeTakeFirstOrThrow();
    if (numUpdatedRows > 0) return;
  }
}
