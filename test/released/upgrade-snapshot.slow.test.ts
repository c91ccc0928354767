import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import type { ClassRecord, StoredTrainee } from '#classroom';
import { MIGRATIONS, readSchemaVersion } from '../../src/server/store/migrate.ts';
import { isDataTable } from '../../src/server/store/tables.ts';
import { StorageFixture } from '../support/class/storage-fixture.ts';
import type { ServerFixture } from './fixture-types.ts';
import {
  earlierVersions,
  latestVersion,
  listVersionsWith,
  readFixture,
  readJsonFixture,
} from './fixtures.ts';

it.each(listVersionsWith('classes.db', [...earlierVersions, latestVersion]))(
  'the unmigrated data of rules version %s is in a snapshot until a trainee is erased',
  async (release) => {
    const [original, storage] = [new StorageFixture(), new StorageFixture()];
    for (const { file } of [original, storage]) writeFileSync(file, readFixture(`${release}/classes.db`));
    const { schema, rows } = await original.use(async (database) => {
      const tables = (await database.tables()).filter(isDataTable).map((table) => ({ table }));
      const all = [];
      for await (const [table, row] of database.snapshot(tables)) all.push({ table, row });
      return { schema: (await readSchemaVersion(database)) ?? '001-baseline', rows: all };
    });
    // This command also upgrades the database.
    storage.password = /password: (\w+)/.exec(await storage.run('reset-password'))?.[1] ?? '';
    const { instructor, health, listPins } = await storage.serve();
    const snapshots = storage.listSnapshots(/upgrade/).map((file) =>
      String(gunzipSync(readFileSync(file)))
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line)),
    );
    const isCurrent = schema === Object.keys(MIGRATIONS).at(-1);
    const hashed = { table: 'facts', row: { name: 'passwordHash', value: expect.any(String) } };
    const copied = rows.map((one) =>
      one.table === 'facts' && one.row['name'] === 'password' ? hashed : one,
    );
    expect(snapshots).toEqual(isCurrent ? [] : [[expect.objectContaining({ schema }), ...copied]]);
    expect(await health()).toBe('200 {"status":"ok"}');
    const pins = await listPins();

    const { classes } = await instructor.request<{ classes: ClassRecord[] }>('GET', 'trainer/classes');
    const name = String(rows.find(({ table }) => table === 'seats')?.row['name']);
    // The name is also a common word. A seat stores it directly before its lowercase form.
    const stored = new RegExp(`"${name}\\\\?"|${name}${name.toLowerCase()}`);
    expect(storage.findFilesWith(stored)).not.toEqual([]);
    for (const { id } of classes) {
      const path = `trainer/classes/${id}/trainees`;
      for (const one of (await instructor.request<{ trainees: StoredTrainee[] }>('GET', path)).trainees)
        if (one.name === name) await instructor.request('DELETE', `${path}/${one.id}`);
    }
    const found = storage.findFilesWith(stored);
    expect([found, storage.listSnapshots().length, await listPins()]).toEqual([[], 1, pins]);
  },
);

it('the snapshot of an unversioned database has no clear-text password, and restores the sign-in', async () => {
  const storage = new StorageFixture();
  writeFileSync(storage.file, readFixture('10/classes.db'));
  storage.password = readJsonFixture<ServerFixture>('10/center.json').password;
  expect(storage.findFilesWith(storage.password)).toEqual(['classes.db']);
  const upgraded = await storage.serve();
  const pins = await upgraded.listPins();
  await upgraded.stop();
  expect(storage.findFilesWith(storage.password)).toEqual([]);

  for (const file of [storage.file, ...storage.listSnapshots(/daily/)]) rmSync(file);
  expect(await storage.run('restore')).toMatch(/^0 .*was restored/);
  expect(await (await storage.serve()).listPins()).toEqual(pins);
});
