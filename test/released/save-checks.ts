import { describe, expect, it } from 'vitest';
import { getYear, listYearIncidents, simVersion } from '#domain';
import { createSession, playYear, type SaveFile, scriptedOperator } from '#session';
import { loadArchivedEngine } from '../../src/released/load-archive.ts';
import { play } from '../support/class/solution.ts';
import { expectSaveToOpen } from './expect-save.ts';
import { listVersionsWith, readJsonFixture } from './fixtures.ts';
import {
  finishSolution,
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
      const session = await openSaveOrThrow(readSaveFixture(release, `${id}.middle`), nextRules);
      expect(session.base).toMatchObject({
        rules: Number(release),
        world: { simVersion: nextRules.version },
      });
      finishSolution(session, release, id);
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
      const rest = { entries: finished.log.slice(running.log.length), endMs: finished.at };

      it('keeps its result, also after a rule change', async () => {
        await expectSaveToOpen(finished, 'won');
        expect((await openSaveOrThrow(finished, nextRules)).report()).toEqual(finished.report);
      });

      it('resumes, and ends exactly as it did in the release unless the rules have changed', async () => {
        const session = play(await expectSaveToOpen(running), rest);
        expect(session.report().outcome).toBe('won');
        if (finished.simVersion === simVersion)
          expect([session.hash(), session.report()]).toEqual([finished.hash, finished.report]);
      });

      it('keeps its events and criteria in a class that begins it again', async () => {
        const recorded = await openSaveOrThrow(finished);
        const session = play(createSession({ level: recorded.level, seed: finished.seed }), {
          entries: finished.log,
          endMs: finished.at,
        });
        expect(listYearIncidents(session.frame().world)).toEqual(listYearIncidents(recorded.frame().world));
        expect(session.report()).toMatchObject({
          medal: finished.report?.medal,
          year: finished.report?.year,
        });
      });

      it('keeps its proposals when it resumes or begins again', async () => {
        const recorded = await openSaveOrThrow(finished);
        const { proposals } = getYear(recorded.frame().world);
        const start = { level: recorded.level, seed: finished.seed };
        // The running fixture has no proposals left, so the release's engine saves the year at its start.
        const engine = await loadArchivedEngine(finished.simVersion);
        const resumed = await openSaveOrThrow(engine?.createSession(start).save());
        expect(proposals).not.toEqual([]);
        for (const session of [resumed, createSession(start)])
          expect(getYear(playYear(session, scriptedOperator).frame().world).proposals).toEqual(proposals);
      });

      it('can be completed after a rule change', async () => {
        const session = play(await openSaveOrThrow(running, nextRules), rest);
        expect(session.base).toMatchObject({ rules: Number(release) });
        expect(session.report()).toMatchObject({ outcome: 'won', medal: finished.report?.medal });
      });
    },
  );
}
