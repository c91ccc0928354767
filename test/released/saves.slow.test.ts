import { describe, expect, it } from 'vitest';
import type { SaveFile } from '#session';
import { loadArchivedEngine } from '../../src/released/archives.ts';
import {
  finishSolution,
  listSavedLevelIds,
  nextRules,
  openSaveOrThrow,
  readSaveFixture,
  recordedVersions,
  releasedVersions,
} from './saved-runs.ts';

// Earlier saves pass through the current rules when they migrate to the next ones.
describe('a save from the latest release', () => {
  const release = String(Math.max(...releasedVersions.map(Number)));

  it.each(listSavedLevelIds(release))('%s can be resumed and completed', async (id) => {
    const session = await openSaveOrThrow(readSaveFixture(release, `${id}.middle`));
    finishSolution(session, release, id);
    expect(session.report()).toMatchObject({ outcome: 'won' });
  });
});

describe.each(releasedVersions)('a save from rules version %s', (release) => {
  it.each(listSavedLevelIds(release))('%s keeps its debrief after a rule change', async (id) => {
    const current = await openSaveOrThrow(readSaveFixture(release, `${id}.end`));
    const migrated = await openSaveOrThrow(readSaveFixture(release, `${id}.end`), nextRules);
    expect(migrated.report()).toMatchObject({ outcome: 'won' });
    expect(migrated.report()).toEqual(current.report());
    expect(migrated.frame().world.events).toEqual(current.frame().world.events);
  });

  it.each(listSavedLevelIds(release))('%s can be completed after a rule change', async (id) => {
    const session = await openSaveOrThrow(readSaveFixture(release, `${id}.middle`), nextRules);
    expect(session.base).toMatchObject({ rules: Number(release), world: { simVersion: nextRules.version } });
    finishSolution(session, release, id);
    expect(session.report()).toMatchObject({ outcome: 'won' });
  });
});

describe.each(recordedVersions)('the archived engine for rules version %s', (release) => {
  it.each(listSavedLevelIds(release))('reproduces the released result of %s', async (id) => {
    const save = JSON.parse(readSaveFixture(release, `${id}.end`)) as SaveFile;
    const replayed = (await loadArchivedEngine(save.simVersion))?.openSave(save, () => null);
    expect(replayed?.ok && replayed.value.report()).toEqual(save.report);
  });
});
