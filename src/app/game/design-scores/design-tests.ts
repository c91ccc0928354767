import { type Design, type DesignScores, findCountedAttempt } from '#domain';
import type { CompiledLevel } from '#levels';
import {
  type DesignProblem,
  findDesignScores,
  getDesignKey,
  type RatedTrial,
  rememberDesignScores,
  type Session,
  type TestState,
} from '#session';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { startTrialWorker } from './start-trial-worker.ts';
import { readStoredScores, storeScores } from './stored-design-scores.ts';
import type { DesignMessage } from './trial-worker.ts';

/** The progress or the result of building and testing a design. */
export interface DesignTest {
  /** `failed` means that the worker crashed or did not load. A design with problems is `finished`. */
  readonly status: 'running' | 'finished' | 'canceled' | 'failed';
  /** The states that have been tested so far. The first one is normal operation. */
  readonly states: readonly TestState[];
  readonly trials: readonly RatedTrial[];
  /** The number of planned trials. It is 0 until the design has been built. */
  readonly total: number;
  readonly problems: readonly DesignProblem[];
  /** Null until the test has finished. */
  readonly scores: DesignScores | null;
}

export const startingDesignTest: DesignTest = {
  status: 'running',
  states: [],
  trials: [],
  total: 0,
  problems: [],
  scores: null,
};

/** A finished test holds whole worlds, so only a few stay in memory. */
const MAX_FINISHED_TESTS = 8;
const finishedTests = new Map<string, DesignTest>();

export const findFinishedTest = (key: string): DesignTest | undefined => finishedTests.get(key);

function applyMessage(test: DesignTest, message: DesignMessage): DesignTest {
  if (message.kind === 'state') return { ...test, states: [...test.states, message.state] };
  if (message.kind === 'trial')
    return { ...test, trials: [...test.trials, message.trial], total: message.total };
  return { ...test, status: 'finished', scores: message.scores, problems: message.problems };
}

/** The callers that wait for each running test, so that a design is never tested twice at the same time. */
const runningTests = new Map<
  string,
  { test: DesignTest; readonly listeners: Set<(test: DesignTest) => void>; readonly stop: () => void }
>();

function startWorker(storage: KeyValueStore, level: CompiledLevel, design: Design, key: string) {
  const update = (test: DesignTest) => {
    running.test = test;
    if (test.status !== 'running') running.stop();
    if (test.scores !== null) {
      rememberDesignScores(key, test.scores);
      void storeScores(storage, key, test.scores);
      finishedTests.set(key, test);
      for (const oldest of [...finishedTests.keys()].slice(0, -MAX_FINISHED_TESTS))
        finishedTests.delete(oldest);
    }
    for (const listener of [...running.listeners]) listener(test);
  };
  const stopWorker = startTrialWorker<DesignMessage>(
    { level, design },
    (message) => update(applyMessage(running.test, message)),
    () => update({ ...running.test, status: 'failed' }),
  );
  const running = {
    test: startingDesignTest,
    listeners: new Set<(test: DesignTest) => void>(),
    stop() {
      stopWorker();
      if (runningTests.get(key) === running) runningTests.delete(key);
    },
  };
  runningTests.set(key, running);
  return running;
}

/**
 * Builds and tests a design in a worker, reports each step, and stores the scores. Returns a function that
 * ends the reports, and that stops the worker unless another caller is waiting for the same design.
 */
export function startDesignTest(
  storage: KeyValueStore,
  level: CompiledLevel,
  design: Design,
  report: (test: DesignTest) => void,
): () => void {
  const key = getDesignKey(level, design);
  const finished = finishedTests.get(key);
  if (finished !== undefined) {
    report(finished);
    return () => {};
  }
  const running = runningTests.get(key) ?? startWorker(storage, level, design, key);
  running.listeners.add(report);
  report(running.test);
  return () => {
    running.listeners.delete(report);
    if (running.listeners.size === 0) running.stop();
  };
}

/** Returns a design's scores if this tab or this browser knows them, without testing the design. */
export async function findKnownScores(
  storage: KeyValueStore,
  level: CompiledLevel,
  design: Design,
): Promise<DesignScores | undefined> {
  const key = getDesignKey(level, design);
  const scores = findDesignScores(key) ?? (await readStoredScores(storage, key));
  if (scores !== undefined) rememberDesignScores(key, scores);
  return scores;
}

/** Returns a design's scores, and tests it in a worker if they are not known. Null if the worker fails. */
export async function loadDesignScores(
  storage: KeyValueStore,
  level: CompiledLevel,
  design: Design,
): Promise<DesignScores | null> {
  return (
    (await findKnownScores(storage, level, design)) ??
    new Promise((resolve) => {
      startDesignTest(
        storage,
        level,
        design,
        ({ status, scores }) => status !== 'running' && resolve(scores),
      );
    })
  );
}

/** Returns the design that decides a run's result: the submitted one, or else the best tested one. */
export function findGradedDesign(session: Session): Design | undefined {
  const { world } = session.frame();
  return world.goal.challenge?.submitted ?? findCountedAttempt(world)?.design;
}
