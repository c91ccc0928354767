import { describe, expect, it } from 'vitest';
import { YEAR_MS } from '#domain';
import { playYear, type SaveFile, scriptedOperator } from '#session';
import { loadArchivedEngine } from '../../src/released/load-archive.ts';
import { expectSaveToOpen } from './expect-save.ts';
import { listVersionsWith, readJsonFixture } from './fixtures.ts';
import {
  completeSave,
  isRecordedVersion,
  listSampledLevelIds,
  listSavedLevelIds,
  nextRules,
  openSaveOrThrow,
  readSaveFixture,
} from './saved-runs.ts';

/** Checks the saves of each level that these releases recorded. */
export function checkSaves(versions: readonly string[]): void {
  describe.each(versions)('a save from rules version %s', (release) => {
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
      const open = () => openSaveOrThrow(readSaveFixture(release, `${id}.middle`), nextRules);
      const session = await completeSave(open, release, id);
      expect(session.base).toMatchObject({
        rules: Number(release),
        world: { simVersion: nextRules.version },
      });
      expect(session.report()).toMatchObject({ outcome: 'won' });
    });
  });

  describe.each(versions.filter(isRecordedVersion))('the archived engine for rules version %s', (release) => {
    it.each(listSampledLevelIds(release))('reproduces the released result of %s', async (id) => {
      const save = readJsonFixture<SaveFile>(`${release}/${id}.end.json`);
      const replayed = (await loadArchivedEngine(save.simVersion))?.openSave(save, () => null);
      expect(replayed?.ok && replayed.value.report()).toEqual(save.report);
    });
  });
}

/** Checks the running and finished years that these releases recorded. */
export function checkYears(versions: readonly string[]): void {
  describe.each(listVersionsWith('year-finished.json', versions))(
    'a year from rules version %s',
    (release) => {
      const running = readJsonFixture<SaveFile>(`${release}/year-running.json`);
      const finished = readJsonFixture<SaveFile>(`${release}/year-finished.json`);

      it('keeps its result, also after a rule change', async () => {
        await expectSaveToOpen(finished, 'won');
        expect((await openSaveOrThrow(finished, nextRules)).report()).toEqual(finished.report);
      });

      it('can be completed after a rule change', async () => {
        const session = await openSaveOrThrow(running, nextRules);
        expect(session.base).toMatchObject({ rules: Number(release) });
        expect(playYear(session, scriptedOperator).frame().world.now).toBeGreaterThanOrEqual(YEAR_MS);
      });
    },
  );
}
