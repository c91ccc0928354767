import type { ClassSettings } from '#classroom';
import type { Database } from './sql.ts';

/**
 * Changes a class's settings, and does nothing if the class does not exist. If another request changes them
 * first, `change` is called again with the new settings.
 */
export async function updateClassSettings(
  database: Database,
  id: string,
  change: (settings: ClassSettings) => Partial<ClassSettings>,
): Promise<void> {
  for (;;) {
    const [row] = await database.all('select settings from classes where id = $1', id);
    if (row === undefined) return;
    const stored = String(row['settings']);
    const settings = JSON.parse(stored) as ClassSettings;
    const updated = JSON.stringify({ ...settings, ...change(settings) });
    const update = 'update classes set settings = $3 where id = $1 and settings = $2 returning id';
    if (updated === stored || (await database.all(update, id, stored, updated)).length === 1) return;
  }
}
