import { randomUUID } from 'node:crypto';
import { beforeAll, describe } from 'vitest';
import { type Database, openPostgres, openSqlite } from '#server';
import { findFreePort } from '../free-port.ts';
import { hasPostgres, TemporaryPostgres } from './temporary-postgres.ts';

/** Declares the same tests for SQLite and for PostgreSQL. Each call of `open` returns an empty database. */
export function describeEachDatabase(name: string, declare: (open: () => Promise<Database>) => void): void {
  describe(`${name} in SQLite`, () => declare(async () => openSqlite(':memory:')));
  describe.runIf(hasPostgres())(`${name} in PostgreSQL`, () => {
    let postgres: TemporaryPostgres;
    beforeAll(async () => {
      postgres = new TemporaryPostgres(await findFreePort());
      return () => postgres.close();
    });
    declare(async () => {
      const database = `test_${randomUUID().replaceAll('-', '')}`;
      const administration = await openPostgres(postgres.address);
      await administration.all(`create database ${database}`);
      await administration.close();
      return openPostgres(postgres.address.replace(/postgres$/, database));
    });
  });
}
