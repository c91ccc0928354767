import { classSettingsSchema } from '#classroom';
import type { Database, SqlRow } from './database.ts';
import { DatabaseDamagedError } from './storage-error.ts';
import type { Tables } from './tables.ts';

/** The columns that hold JSON, apart from `body`, which does so in every table. */
const JSON_COLUMNS: Readonly<Record<string, readonly string[]>> = {
  pieces: ['entries'],
  checkpoints: ['result'],
  team_members: ['attendance', 'activity'],
  exams: ['settings', 'paper'],
  exam_acts: ['act'],
  exam_runs: ['run'],
  exam_results: ['evidence'],
  lti_seats: ['problem'],
} satisfies { readonly [Table in keyof Tables]?: readonly (keyof Tables[Table])[] };

/** Returns undefined if the text is not JSON. */
function tryParse(text: unknown): unknown {
  try {
    return JSON.parse(String(text));
  } catch {
    return undefined;
  }
}

/** Whether a class's stored settings are valid. A changed character can leave JSON that lacks a field. */
export function hasValidSettings({ settings }: { readonly settings?: unknown }): boolean {
  const { data } = classSettingsSchema.safeParse(tryParse(settings));
  return data !== undefined && ((data.course ?? data.exam) !== undefined || data.levelHash !== '');
}

/** Returns an error if a row, in the schema of any release, cannot be read. Otherwise returns null. */
export function findRowDamage(table: string, row: SqlRow): DatabaseDamagedError | null {
  if (table === 'classes')
    return hasValidSettings(row)
      ? null
      : new DatabaseDamagedError(`The course or class with the PIN ${row['pin']} cannot be read.`);
  const texts = ['body', ...(JSON_COLUMNS[table] ?? [])].flatMap((column) => row[column] ?? []);
  return texts.every((text) => tryParse(text) !== undefined)
    ? null
    : new DatabaseDamagedError(`A row in the table ${table} cannot be read.`);
}

/** Lists the classes whose settings cannot be read. */
export async function listDamagedClasses({ queries }: Database) {
  const rows = await queries.selectFrom('classes').select(['id', 'pin', 'settings']).execute();
  return rows.filter((row) => !hasValidSettings(row));
}

/** Whether no server has stored anything. A server stores its keys when it first starts. */
export async function isEmpty(database: Database): Promise<boolean> {
  const existing = await database.tables();
  for (const table of ['facts', 'classes'] as const) {
    const first = database.queries.selectFrom(table).selectAll().limit(1);
    if (existing.includes(table) && (await first.executeTakeFirst()) !== undefined) return false;
  }
  return true;
}

export const emptyDatabaseError = (): DatabaseDamagedError =>
  new DatabaseDamagedError('It is empty, although it has been used before.', true);
