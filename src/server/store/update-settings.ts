import type { ClassSettings } from '#classroom';
import type { Database } from './sql.ts';

/**
 * Changes the JSON settings of a class or an exam session, and does nothing if it does not exist. If another
 * request changes them first, `change` is called again with the new settings.
 */
export async function updateSettingsColumn<Settings>(
  database: Database,
  table: 'classes' | 'exams',
  classId: string,
  change: (settings: Settings) => Settings,
): Promise<void> {
  const key = table === 'exams' ? 'class' : 'id';
  for (;;) {
    const [row] = await database.all(`select settings from ${table} where ${key} = $1`, classId);
    if (row === undefined) return;
    const stored = String(row['settings']);
    const updated = JSON.stringify(change(JSON.parse(stored) as Settings));
    const update = `update ${table} set settings = $3 where ${key} = $1 and settings = $2 returning ${key}`;
    if (updated === stored || (await database.all(update, classId, stored, updated)).length === 1) return;
  }
}

/** Merges the result of `change` into a class's settings. */
export const updateClassSettings = (
  database: Database,
  id: string,
  change: (settings: ClassSettings) => Partial<ClassSettings>,
): Promise<void> =>
  updateSettingsColumn<ClassSettings>(database, 'classes', id, (settings) => ({
    ...settings,
    ...change(settings),
  }));
