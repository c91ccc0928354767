import { expect, it } from 'vitest';
import { currentRulesMigrationPlan, simVersion } from '#domain';
import { ms } from '#kernel';
import { findPlayedLevel, replayRun } from '#released';
import { createSession, openSave, type SaveFile, saveToRecordedRun, truncateRun } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { readJsonFixture } from '../../released/fixtures.ts';

const level = getBuiltInLevel('06-somebody-elses-cluster');

function migratedRun() {
  const before = createSession({ level, seed: 1 });
  before.submit({ type: 'pauseNode', node: 'NODE2' });
  before.advanceTo(ms(5000));
  const rules = {
    version: simVersion + 1,
    migrations: { ...currentRulesMigrationPlan.migrations, [simVersion]: structuredClone },
  };
  const opened = openSave(before.save(), () => level, rules);
  const after = opened.ok ? opened.value : expect.fail();
  return { before, after, record: () => saveToRecordedRun({ ...after.save(), simVersion: rules.version }) };
}

it('migration alone does not change the record, so a finished exam lab is not submitted again', () => {
  const { before, record } = migratedRun();
  expect(record()).toEqual(saveToRecordedRun(before.save()));
});

it('a continued run numbers its entries consecutively, and each prefix records its rules version', () => {
  const { before, after, record } = migratedRun();
  for (const type of ['resumeNode', 'pauseNode'] as const) after.submit({ type, node: 'NODE2' });
  const run = record();
  const earlier = [{ simVersion, seq: 1, now: 5000, hash: before.hash() }];
  expect(run).toMatchObject({ earlier, entries: [{ seq: 1 }, { seq: 2 }, { seq: 3 }] });
  expect(truncateRun(run, 1)).toEqual({ simVersion, entries: before.log(), now: 0, hash: null });
  expect(truncateRun(run, 2)).toMatchObject({ simVersion: simVersion + 1, earlier, hash: null });
});

it('a record cannot hide entries in a segment that would not be replayed', async () => {
  const run = saveToRecordedRun(migratedRun().before.save());
  expect((await replayRun(level, 1, run)).ok).toBe(true);
  const earlier = [{ simVersion, seq: 1, now: 0, hash: null }];
  expect(await replayRun(level, 1, { ...run, earlier, hash: null })).toMatchObject({
    error: { why: 'rules' },
  });
});

it("a run keeps its medal when only the level's solution has changed", async () => {
  const save = readJsonFixture<SaveFile>(`10/${level.id}.end.json`);
  const edited = { ...save.level, reference: [] };
  const opened = openSave(save, () => edited);
  expect(opened.ok && opened.value.report().medal).toBe('gold');
  expect((await findPlayedLevel(edited, save, saveToRecordedRun(save)))?.reference).toEqual(
    save.level.reference,
  );
});
