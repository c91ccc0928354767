import { describe, expect, it } from 'vitest';
import type { SaveFile } from '#session';
import { loadArchivedEngine } from '../../src/released/load-archive.ts';
import { expectSaveToOpen } from './expect-save.ts';
import { latestVersion, readJsonFixture, releasedVersions } from './fixtures.ts';
import {
  finishSolution,
  listSampledLevelIds,
  listSavedLevelIds,
  nextRules,
  openSaveOrThrow,
  readSaveFixture,
  recordedVersions,
} from './saved-runs.ts';

describe.each(releasedVersions)('a save from rules version %s', (release) => {
  it.each(listSavedLevelIds(release))('%s opens, both halfway and finished', async (id) => {
    await expectSaveToOpen(readJsonFixture(`${release}/${id}.middle.json`));
    await expectSaveToOpen(readJsonFixture(`${release}/${id}.end.json`), 'won');
  });

  it.each(listSampledLevelIds(release))('%s keeps its debrief after a rule change', async (id) => {
    const current = await openSaveOrThrow(readSaveFixture(release, `${id}.end`));
    const migrated = await openSaveOrThrow(readSaveFixture(release, `${id}.end`), nextRules);
    expect(migrated.report()).toEqual(current.report());
    expect(migrated.frame().world.events).toEqual(current.frame().world.events);
  });

  it.each(listSampledLevelIds(release))('%s can be completed after a rule change', async (id) => {
    const session = await openSaveOrThrow(readSaveFixture(release, `${id}.middle`), nextRules);
    expect(session.base).toMatchObject({ rules: Number(release), world: { simVersion: nextRules.version } });
    finishSolution(session, release, id);
    expect(session.report()).toMatchObject({ outcome: 'won' });
  });
});

// Earlier saves pass through the current rules when they migrate to the next ones.
it.each(listSampledLevelIds(latestVersion))('%s from the latest release can be completed', async (id) => {
  const session = await openSaveOrThrow(readSaveFixture(latestVersion, `${id}.middle`));
  finishSolution(session, latestVersion, id);
  expect(session.report()).toMatchObject({ outcome: 'won' });
});

describe.each(recordedVersions)('the archived engine for rules version %s', (release) => {
  it.each(listSampledLevelIds(release))('reproduces the released result of %s', async (id) => {
    const save = readJsonFixture<SaveFile>(`${release}/${id}.end.json`);
    const replayed = (await loadArchivedEngine(save.simVersion))?.openSave(save, () => null);
    expect(replayed?.ok && replayed.value.report()).toEqual(save.report);
  });
});

it('does not hold a run from rules version 12 to the handover, and continues its command numbers', async () => {
  const id = '48-shared-disk';
  const session = await openSaveOrThrow(readSaveFixture('12', `${id}.middle`));
  session.submit({ type: 'setGroupProperties', group: 'EVS1', failoverThreshold: 0 });
  const earlier = readJsonFixture<SaveFile>(`12/${id}.middle.json`).log.length;
  expect([earlier > 0, session.log()[0]?.seq]).toEqual([true, earlier + 1]);
  const reopened = await openSaveOrThrow(session.save());
  finishSolution(reopened, '12', id);
  expect(reopened.report().medal).toBe('gold');
});
