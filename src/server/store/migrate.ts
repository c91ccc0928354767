import { sql } from 'kysely';
import { type Migration, Migrator } from 'kysely/migration';
import type { Database } from './database.ts';
import { baselineMigration } from './migrations/001-baseline.ts';
import { verifiedResultsMigration } from './migrations/002-verified-results.ts';
import { accessControlMigration } from './migrations/003-access-control.ts';
import { ltiGradesMigration } from './migrations/004-lti-grades.ts';
import { coursesMigration } from './migrations/005-courses.ts';
import { gradingMigration } from './migrations/006-grading.ts';
import { historyMigration } from './migrations/007-history.ts';
import { ltiDeliveryMigration } from './migrations/008-lti-delivery.ts';
import { seatLevelsMigration } from './migrations/009-seat-levels.ts';
import { traineeDetailsMigration } from './migrations/010-trainee-details.ts';
import { votesMigration } from './migrations/011-votes.ts';
import { teamsMigration } from './migrations/012-teams.ts';
import { teamActivityMigration } from './migrations/013-team-activity.ts';
import { admissionMigration } from './migrations/014-admission.ts';
import { scriptsMigration } from './migrations/015-scripts.ts';
import { analysesMigration } from './migrations/016-analyses.ts';
import { StorageError } from './storage-error.ts';

/** SQL statements by migration name. They must work in both SQLite and PostgreSQL. */
export type Migrations = Readonly<Record<string, readonly string[]>>;

export const BASELINE_MIGRATION_NAME = '001-baseline';
export const MIGRATION_TABLE = 'cluster_room_migrations';

/** All schema migrations, in order. Never edit one after it has been released; add a new one. */
export const MIGRATIONS: Migrations = {
  [BASELINE_MIGRATION_NAME]: baselineMigration,
  '002-verified-results': verifiedResultsMigration,
  '003-access-control': accessControlMigration,
  '004-lti-grades': ltiGradesMigration,
  '005-courses': coursesMigration,
  '006-grading': gradingMigration,
  '007-history': historyMigration,
  '008-lti-delivery': ltiDeliveryMigration,
  '009-seat-levels': seatLevelsMigration,
  '010-trainee-details': traineeDetailsMigration,
  '011-votes': votesMigration,
  '012-teams': teamsMigration,
  '013-team-activity': teamActivityMigration,
  '014-admission': admissionMigration,
  '015-scripts': scriptsMigration,
  '016-analyses': analysesMigration,
};

const toMigration = (statements: readonly string[]): Migration => ({
  async up(transaction) {
    for (const statement of statements) await sql.raw(statement).execute(transaction);
  },
});

/**
 * The latest applied migration, or null for an empty or unversioned database. Rejects a newer release's
 * database.
 */
export async function readSchemaVersion(database: Database): Promise<string | null> {
  if (!(await database.tables()).includes(MIGRATION_TABLE)) return null;
  const rows = await database.queries
    .withTables<{ [MIGRATION_TABLE]: { name: string } }>()
    .selectFrom(MIGRATION_TABLE)
    .select('name')
    .execute();
  const names = rows.map(({ name }) => name);
  for (const name of names) requireKnownSchema(name, 'database');
  return names.sort().at(-1) ?? null;
}

export function requireKnownSchema(version: string, source: 'database' | 'backup'): void {
  if (!Object.hasOwn(MIGRATIONS, version))
    throw new StorageError(
      `This ${source} was written by a newer release of Cluster Room (schema ${version}). Install that release, or restore an earlier backup.`,
    );
}

/**
 * Applies all pending migrations in one transaction. Servers that start simultaneously wait for each other.
 */
export async function migrate(database: Database, migrations = MIGRATIONS): Promise<void> {
  await readSchemaVersion(database);
  const entries = Object.entries(migrations).map(([name, statements]) => [name, toMigration(statements)]);
  const { error } = await new Migrator({
    db: database.queries,
    provider: { getMigrations: async () => Object.fromEntries(entries) },
    migrationTableName: MIGRATION_TABLE,
    migrationLockTableName: `${MIGRATION_TABLE}_lock`,
    ...(database.schema === null ? {} : { migrationTableSchema: database.schema }),
    // Kysely orders applied migrations by timestamp, so its order check fails if the clock was ever set back.
    allowUnorderedMigrations: true,
  }).migrateToLatest();
  if (error !== undefined)
    throw new StorageError(
      `The database could not be upgraded: ${(error as Error).message}. No data was changed. Check disk space and permissions, then try again.`,
    );
}
