import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ClassStore, type Database, openPostgres, openSqlite } from '#server';
import {
  MIGRATION_TABLE,
  MIGRATIONS,
  migrate,
  readSchemaVersion,
} from '../../../src/server/store/migrate.ts';
import { baselineMigration } from '../../../src/server/store/migrations/001-baseline.ts';
import { DATA_TABLES } from '../../../src/server/store/tables.ts';
import { hasPostgres, TemporaryPostgres } from '../../support/class/temporary-postgres.ts';
import { findFreePort } from '../../support/free-port.ts';

for (const kind of ['SQLite', 'PostgreSQL']) {
  describe.runIf(kind === 'SQLite' || hasPostgres())(`migrations in ${kind}`, () => {
    let postgres: TemporaryPostgres | undefined;
    let database: Database;
    beforeAll(async () => {
      if (kind === 'PostgreSQL') postgres = new TemporaryPostgres(await findFreePort());
      database = postgres === undefined ? openSqlite(':memory:') : await openPostgres(postgres.address);
      for (const statement of baselineMigration) await database.all(statement);
      await database.all(`insert into states values ('s', 'c', '{"attempt":1}')`);
      await database.all(`insert into exams values ('c', '{}', '{"exam":{}}')`);
      await database.all(`insert into seats values ('s', 'c', 'Anna', 'anna', 't', 7, 1800000000000, null)`);
    });
    afterAll(async () => {
      await database.close();
      postgres?.close();
    });

    it('roll back completely when one fails', async () => {
      await expect(
        migrate(database, { ...MIGRATIONS, '999-broken': ['select * from missing'] }),
      ).rejects.toThrow('No data was changed');
      expect(await readSchemaVersion(database)).toBeNull();
      expect(await database.tables()).not.toContain('attempt_results');
      expect(await database.all('select body from states')).toEqual([{ body: '{"attempt":1}' }]);
    });

    it('upgrade an unversioned database once, and complete its interrupted exam joins', async () => {
      await ClassStore.open(database);
      await ClassStore.open(database);
      expect(await database.all('select body from states')).toEqual([
        { body: '{"simVersion":10,"attempt":1}' },
      ]);
      expect(await database.all('select seat, seed from exam_seats')).toEqual([{ seat: 's', seed: 7 }]);
    });

    it('create only tables that backups include', async () => {
      const tables = (await database.tables()).filter((table) => !table.startsWith(MIGRATION_TABLE));
      expect(tables.sort()).toEqual(DATA_TABLES.toSorted());
    });

    it('reject a database from a newer release', async () => {
      await migrate(database, { ...MIGRATIONS, '999-future': ['create table future (id text)'] });
      await expect(ClassStore.open(database)).rejects.toThrow(/newer release.*999-future/);
    });
  });
}
