import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { recordSolutionSteps } from '#authoring';
import { getDeskProgress } from '#classroom';
import { simVersion } from '#domain';
import { isWrappingUp } from '#domain/selectors';
import type { Translate } from '#i18n';
import { minutes, ms } from '#kernel';
import {
  closeOpenIncident,
  createObjectiveTracker,
  createPacer,
  createSession,
  isRealTime,
  type Session,
  withoutMode,
} from '#session';
import { startAutosave } from '../../../src/app/game/autosave.ts';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { getPinnedOutputStore } from '../../../src/app/game/run-stores.ts';
import { createUndoHistory } from '../../../src/app/game/undo-history.ts';
import { mergeProgress } from '../../../src/app/platform/progress/merge-progress.ts';
import {
  addRunToProgress,
  emptyProgress,
  parseProgress,
} from '../../../src/app/platform/progress/progress.ts';
import { hrefOf, parseRoute } from '../../../src/app/platform/routes/route.ts';
import type { AppServices } from '../../../src/app/platform/services.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';
import { readCurrentRun, writeCurrentRun } from '../../../src/app/platform/store/runs.ts';
import { replayExamLab } from '../../../src/server/verifier/replay-exam-lab.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { correctReportFor, sessionBeforeWrapUp, wrappingUpSession } from '../../support/cases.ts';
import { labRunOf } from '../../support/class/solution.ts';

const CASE = '06-somebody-elses-cluster';
const SEED = 1;
const REAL_TIME = { type: 'startRealTime' } as const;
const PIN = { type: 'pinEvidence', source: 'command', node: 'NODE1', at: 0, id: 'ping.1' } as const;

const start = () => createSession({ level: getBuiltInLevel(CASE), seed: SEED });

function pace(session: Session) {
  let now = 0;
  let pending: (() => void) | null = null;
  const pacer = createPacer(session, {
    now: () => now,
    schedule(callback) {
      pending = callback;
      return () => {
        pending = null;
      };
    },
  });
  const frame = () => {
    now += 200;
    pending?.();
  };
  return { pacer, frame };
}

describe('the wrap-up', () => {
  it.each([
    [[10], 1],
    [[60], 1],
    [[60, 'nextEvent'], 1],
    [['nextEvent'], 'paused'],
  ] as const)('ends fast-forwarding at %j, even if failures do not', (paces, after) => {
    const session = sessionBeforeWrapUp(CASE, SEED);
    const { pacer, frame } = pace(session);
    pacer.setSlowsDown(false);
    for (let frames = 0; frames < 20 && !isWrappingUp(session.frame().world); frames++) {
      for (const one of paces) pacer.setPace(one);
      frame();
    }
    const { now, goal } = session.frame().world;
    expect([pacer.pace(), now]).toEqual([after, goal.wrapUpFrom]);
  });

  it('is not used up by one skip to the next event', () => {
    const session = wrappingUpSession(CASE, SEED);
    const { pacer, frame } = pace(session);
    const before = session.frame().world.now;
    pacer.setPace('nextEvent');
    frame();
    expect(pacer.pace()).toBe('paused');
    expect(session.frame().world.now - before).toBeLessThanOrEqual(minutes(5));
  });

  it('cannot be forced on a case whose objectives are open', () => {
    const session = start();
    expect([closeOpenIncident(session), session.log()]).toEqual([false, []]);
  });

  it('counts as completed in a hosted exam', async () => {
    const lab = await replayExamLab(
      getBuiltInLevel(CASE),
      SEED,
      labRunOf(wrappingUpSession(CASE, SEED)),
      simVersion,
    );
    expect(lab).toMatchObject({ report: { medal: 'gold' }, save: { report: { medal: 'gold' } } });
  });

  it('counts as completed in a self-study exam', async () => {
    vi.stubGlobal('BroadcastChannel', undefined);
    onTestFinished(() => void vi.unstubAllGlobals());
    const { collectLabResults } = await import('../../../src/app/study/exam/exam-labs.ts');
    const store = createInMemoryStore();
    await store.write(CASE, { save: wrappingUpSession(CASE, SEED).save() });
    const task = { kind: 'room', id: CASE, objective: '', seed: SEED, begunAt: 0, endedAt: 1 };
    const { saves, reports } = await collectLabResults(
      { storage: store } as AppServices,
      { keyOf: (id) => id, load: async (id) => getBuiltInLevel(id) },
      { tasks: [task] } as never,
    );
    expect(reports.get(CASE)?.medal).toBe('gold');
    expect(saves[CASE]).toMatchObject({ report: { medal: 'gold' } });
  });
});

describe('real-time mode', () => {
  it.each(['paused', 0.25, 'step'] as const)('runs at normal speed instead of %s', (requested) => {
    const session = start();
    session.submit(REAL_TIME);
    const { pacer } = pace(session);
    pacer.setPace(60);
    pacer.setPace(requested);
    expect(pacer.pace()).toBe(1);
    pacer.stop();
    pacer.setPace(requested);
    expect(pacer.pace()).toBe('paused');
  });

  it('offers no undo', () => {
    const session = start();
    session.submit(REAL_TIME);
    session.submit({ type: 'pauseNode', node: 'NODE1' });
    expect(createUndoHistory(session, []).lastAction()).toBeNull();
  });

  it('ends when the trainee continues from an earlier time', () => {
    const session = wrappingUpSession(CASE, SEED, [REAL_TIME, PIN]);
    const continued = withoutMode(session);
    expect(isRealTime(continued.frame().world)).toBe(false);
    expect(continued.hash()).toBe(wrappingUpSession(CASE, SEED).hash());
  });

  it.each([null, 7])('is part of the address with seed %s', (seed) => {
    const route = { screen: 'play', levelId: CASE, seed, onYourOwn: true } as const;
    expect(parseRoute(hrefOf(route), [CASE])).toEqual(route);
  });
});

describe('a diagnosis', () => {
  const correct = wrappingUpSession(CASE, SEED, [REAL_TIME]);
  correct.submit(correctReportFor(correct));
  const wrong = wrappingUpSession(CASE, SEED);
  wrong.submit({ type: 'closeIncident', component: 'router', cause: 'logReplay' });
  const afterWrong = addRunToProgress(emptyProgress, CASE, wrong.report());
  const afterCorrect = addRunToProgress(emptyProgress, CASE, correct.report());

  it('is stored beside the medal, and a worse run never replaces it', () => {
    expect(afterWrong.levels[CASE]).toMatchObject({ medal: 'gold', diagnosis: 'incorrect' });
    expect(afterWrong.levels[CASE]).not.toHaveProperty('realTimeMedal');
    for (const progress of [
      addRunToProgress(afterCorrect, CASE, wrong.report()),
      mergeProgress(afterWrong, afterCorrect),
      parseProgress(JSON.parse(JSON.stringify(afterCorrect))),
    ])
      expect(progress.levels[CASE]).toMatchObject({ diagnosis: 'correct', realTimeMedal: 'gold' });
  });

  it('is dropped from stored progress if it is invalid', () => {
    const { levels } = parseProgress({
      levels: { [CASE]: { medal: 'gold', diagnosis: 3, realTimeMedal: 'tin' } },
    });
    expect(levels[CASE]).toStrictEqual({ medal: 'gold', bestLostUserMs: null, runs: 0, wins: 0 });
  });

  it('reaches the instructor only after the incident is closed', () => {
    const open = wrappingUpSession(CASE, SEED);
    expect(getDeskProgress(open)).not.toHaveProperty('diagnosis');
    closeOpenIncident(open);
    expect(getDeskProgress(open).diagnosis).toBeNull();
    expect(getDeskProgress(correct).diagnosis?.grade).toBe('correct');
  });

  it('is left out of a recorded solution', () => {
    expect(recordSolutionSteps(correct)).toEqual(recordSolutionSteps(wrappingUpSession(CASE, SEED)));
  });
});

it('the text of pinned output is saved beside the run, and not in its save file', async () => {
  const session = start();
  const store = createInMemoryStore();
  const autosaver = startAutosave((run) => writeCurrentRun(store, run), session, {
    director: createObjectiveTracker(session, {}),
    undoHistory: createUndoHistory(session, []),
  });
  session.submit(PIN);
  await autosaver.flush();
  getPinnedOutputStore(session).set({ key: 'Request timed out.' });
  await autosaver.stop();
  const run = await readCurrentRun(store, CASE);
  expect(run?.pinnedOutput).toEqual({ key: 'Request timed out.' });
  expect(JSON.stringify(run?.save)).not.toContain('Request timed out.');
});

it('undo skips pinned evidence', () => {
  const session = start();
  session.submit({ type: 'pauseNode', node: 'NODE1' });
  session.submit(PIN);
  expect(createUndoHistory(session, []).lastAction()?.command.type).toBe('pauseNode');
});

it('a status update stops the manager from calling again during the same outage', () => {
  const keyOnly: Translate = (key) => key;
  const callsAfter = (to: string) => {
    const session = start();
    session.submit({ type: 'offlineGroup', group: 'EVS1' });
    session.advanceTo(ms(minutes(5)));
    session.submit({ type: 'postStatusUpdate', to, status: 'investigating' });
    session.advanceTo(ms(minutes(9)));
    return listPagerMessages(session.frame().world, keyOnly, { hasManager: true }).flatMap(
      ({ request, sender }) => request?.to ?? (sender === 'manager' ? 'manager, without Reply' : []),
    );
  };
  expect(callsAfter('waiting2')).toEqual(['reception', 'waiting2', 'manager', 'manager, without Reply']);
  expect(callsAfter('manager')).toEqual(['reception', 'waiting2', 'manager']);
});
