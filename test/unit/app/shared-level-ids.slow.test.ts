import { loadLevelFiles } from 'virtual:level-files';
import { loadLevel } from 'virtual:levels';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { initI18n } from '#i18n';
import type { CompiledLevel } from '#levels';
import { createSession, runScript, type Session } from '#session';
import { createCustomLevel } from '../../../src/app/game/custom-levels/create-level.ts';
import { addCustomLevels } from '../../../src/app/game/custom-levels/import-levels.ts';
import { loadAnyLevel } from '../../../src/app/game/custom-levels/load-any-level.ts';
import { addRunToProgress, emptyProgress } from '../../../src/app/platform/progress/progress.ts';
import { createProgressFile } from '../../../src/app/platform/progress/progress-file.ts';
import type { AppServices } from '../../../src/app/platform/services.ts';
import { parseRun, readLatestRuns } from '../../../src/app/platform/store/runs.ts';
import { defaultSettings } from '../../../src/app/platform/store/settings.ts';
import { storeSeatToken } from '../../../src/app/platform/store/stored-seat.ts';
import { openBrowser, stubBrowser } from '../../support/stub-browser.ts';

const BUILT_IN = '00-first-five-minutes';
const ID = 'own.30-my-level';
const PIN = '111111';

/** Returns a copy of the first level with the same ID as every other copy. */
async function createLevel(title: string, users: number) {
  const source = await loadLevelFiles(BUILT_IN);
  const { 'level.yaml': yaml = '', 'text.en.yaml': text = '', 'text.de.yaml': _, ...rest } = source;
  const files = {
    ...rest,
    'level.yaml': yaml
      .replace(/^id: .*/m, 'id: 30-my-level')
      .replace('mailUsers: 120', `mailUsers: ${users}`),
    'text.en.yaml': text.replace(/^title: .*/m, `title: ${title}`),
  };
  const author = await openBrowser();
  await addCustomLevels(author, [files]);
  return { files, level: await loadAnyLevel(author.storage, ID) };
}

function solve(session: Session): Session {
  runScript(session, session.level.reference, session.level.horizonMs);
  return session;
}

const winRun = (level: CompiledLevel) => solve(createSession({ level, seed: 7 }));

// The router reads `location` when it is imported.
const loadModules = async () => ({
  ...(await import('../../../src/app/classroom/trainee/seat-request.ts')),
  ...(await import('../../../src/app/classroom/trainee/find-seat.ts')),
  ...(await import('../../../src/app/game/level-runs.ts')),
  ...(await import('../../../src/app/game/run-actor.ts')),
  ...(await import('../../../src/app/game/saves/import-file.ts')),
});

let app: Awaited<ReturnType<typeof loadModules>>;
let mine: Awaited<ReturnType<typeof createLevel>>;
let theirs: typeof mine;
let services: AppServices;

beforeAll(async () => {
  await initI18n('en');
  stubBrowser();
  app = await loadModules();
  [mine, theirs] = [await createLevel('Mine', 120), await createLevel('Theirs', 80)];
});
beforeEach(async () => {
  services = await openBrowser();
  await addCustomLevels(services, [mine.files]);
});
afterEach(() => app.closeGame(services));
afterAll(() => vi.unstubAllGlobals());

const listResults = async () => ({
  medals: Object.keys(services.progress.get().levels),
  runs: (await readLatestRuns(services.storage)).map(({ levelId }) => levelId),
});
const NO_RESULTS = { medals: [], runs: [] };

describe('a class run', () => {
  async function winInClass(level: CompiledLevel): Promise<void> {
    const seat = { seed: 7, settings: { levelId: level.id, clock: 'own' } };
    const body = { seat, level, kept: { attempt: 1, seq: 0 }, entries: [], now: 0, hash: null };
    vi.stubGlobal('fetch', async () =>
      Response.json({ ...body, simVersion: winRun(level).save().simVersion }),
    );
    await storeSeatToken(services.storage, PIN, 'token');
    const found = await app.findSeat(services.storage, PIN);
    await app.openInAdvance(
      services,
      app.createSeatRequest(PIN, found.kind === 'lab' ? found : expect.fail(found.kind)),
    );
    const game = app.findOpenGame(services) ?? expect.fail('No game is open');
    expect(solve(game.session).report().medal).toBe('gold');
    // The result is recorded in a later task, after the run has been saved.
    await new Promise((resolve) => setTimeout(resolve));
    await game.flush();
    await game.flush();
  }

  it('counts for the same level in this browser', async () => {
    await winInClass(mine.level);
    expect(await listResults()).toEqual({ medals: [ID], runs: [ID] });
  });

  it('counts for a different version of a built-in level', async () => {
    await winInClass({ ...theirs.level, id: BUILT_IN, texts: (await loadLevel(BUILT_IN)).texts });
    expect(await listResults()).toEqual({ medals: [BUILT_IN], runs: [BUILT_IN] });
  });

  it.each([ID, BUILT_IN, 'own.31-unknown'])(
    'is never shown for a different level with the ID %s',
    async (id) => {
      await winInClass({ ...theirs.level, id });
      expect(await listResults()).toEqual(NO_RESULTS);
      expect(app.findClassDebriefRoute(services, id)).toBeNull();
      expect(await app.loadLatestRun(services, ID)).toEqual({ ok: true, value: null });
    },
  );
});

describe('an imported file', () => {
  const importFile = (file: unknown) => app.importSaveOrProgress(JSON.stringify(file), services);

  function exportProgress(levels: readonly (typeof mine.files)[]) {
    const session = winRun(theirs.level);
    const run = parseRun({ save: session.save(), outcome: 'won' }, ID) ?? expect.fail();
    const progress = addRunToProgress(emptyProgress, ID, session.report());
    return createProgressFile(defaultSettings, progress, [run], levels);
  }

  it('adds a different level under a free ID, with its medal and its run, and only once', async () => {
    for (const _ of [1, 2]) await importFile(exportProgress([theirs.files]));
    const added = `${ID}-2`;
    expect(Object.keys(services.ownLevels.get())).toEqual([ID, added]);
    expect(await listResults()).toEqual({ medals: [added], runs: [added] });
    const opened = await app.loadLatestRun(services, added);
    const session = (opened.ok && opened.value) || expect.fail('The level has no run');
    expect([session.level.id, session.report()]).toEqual([added, winRun(theirs.level).report()]);
  });

  it('does not bring the medal or the run of a level that it does not contain', async () => {
    await importFile(exportProgress([]));
    expect(await listResults()).toEqual(NO_RESULTS);
  });

  it('is rejected if it is a run of a different level, but not of an earlier version', async () => {
    expect(await importFile(winRun(theirs.level).save())).toMatchObject({ kind: 'refused' });
    const earlier = { ...theirs.level, texts: mine.level.texts };
    expect(await importFile(winRun(earlier).save())).toMatchObject({ kind: 'run', levelId: ID });
  });
});

it('a new level neither inherits nor deletes the medal that an earlier release stored for a class', async () => {
  const report = winRun(theirs.level).report();
  await services.progress.change((current) => addRunToProgress(current, 'own.31-my-level', report));
  expect(await createCustomLevel(services, null)).toBe('own.32-my-level');
  expect(Object.keys(services.progress.get().levels)).toEqual(['own.31-my-level']);
});
