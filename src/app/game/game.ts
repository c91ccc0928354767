import type { DeskView, LabOptions } from '#classroom';
import { type Disclosure, fullDisclosure, hasVisibleChange } from '#cluster-view';
import { createObjectiveTracker, createPacer, type Pacer, type PacerHost, type Session } from '#session';
import { addRunToProgress } from '../platform/progress/progress.ts';
import type { Route } from '../platform/routes/route.ts';
import { findDesignByLevelId } from '../platform/routes/sandbox-designs.ts';
import type { AppServices } from '../platform/services.ts';
import { parseEditorPlayMode } from '../platform/store/custom-level-index.ts';
import { createStore, type ReadableStore, type Store } from '../platform/store/external-store.ts';
import { type RunExtras, type RunRecord, writeCurrentRun } from '../platform/store/runs.ts';
import { type Autosaver, startAutosave } from './autosave.ts';
import { prepareDesignScores } from './design-scores/prepare-design-scores.ts';
import { getPinnedOutputStore } from './pinned-output.ts';
import { getRunDisclosure } from './run-disclosure.ts';
import { createUndoHistory, listSandboxActions, type UndoHistory } from './undo-history.ts';

/** The aids that an instructor can turn off. */
export type Aids = Omit<Required<LabOptions>, 'realTime' | 'fixedSeed'>;

const ALL_AIDS: Aids = { hints: true, coach: true, clusterView: true, answerHint: true };

/** The circumstances of a run that is graded under grading version 2. */
export interface RunGrading {
  /** Whether the hint that gives the answer was opened for this seed in an earlier run or another browser. */
  readonly hasSeenAnswer: boolean;
}

/** A session with its pacer, hints and undo history. It lives outside React, so it survives a view crash. */
export interface Game {
  readonly session: Session;
  readonly pacer: Pacer;
  /** Whether the instructor controls the speed. */
  readonly isLed: ReadableStore<boolean>;
  /** Whether the local user is playing rather than watching. */
  readonly isOwn: boolean;
  /** Whether the level came from a class, and this browser has a different level under its ID, or none. */
  readonly isForeignLevel: boolean;
  /** The route at which the game is played, or null for the level's regular play screen. */
  readonly home: Route | null;
  /** Whether this is an exam lab, whose results are withheld until the exam ends. */
  readonly isExam: boolean;
  /** Whether this is a sandbox with no objectives and no effect on progress. */
  readonly isTrial: boolean;
  /** The information that the cluster view and the inspector can show. */
  readonly disclosure: Disclosure;
  /** The route to the exam's task list, or null outside an exam. */
  readonly tasks: Route | null;
  /** The route to the run's debrief. */
  readonly debrief: Route;
  readonly aids: Aids;
  /** Null unless the run is graded in a class or an LMS. */
  readonly grading: RunGrading | null;
  /** Whether the run was opened after its deadline or over the attempt limit. */
  readonly isReview: boolean;
  /** The screen that the user has open. */
  readonly view: Store<DeskView>;
  readonly director: ReturnType<typeof createObjectiveTracker>;
  readonly undoHistory: UndoHistory;
  /** Saves pending changes and resolves when they are stored. */
  flush(): Promise<void>;
  /** Stops the clock and autosaving. The session remains readable. */
  close(): Promise<void>;
}

/** Defines how a run is stored and paced in solo play, a class or an exam. */
export interface GameModeContext {
  saveRun(run: RunRecord): Promise<void>;
  /** Creates the pacer. While its `isLed` store is true, the trainee cannot change the speed. */
  createPacer(session: Session, host: PacerHost): Pacer & { readonly isLed?: ReadableStore<boolean> };
  /** Whether the result counts toward the local user's progress. */
  readonly isOwn: boolean;
  readonly isForeignLevel?: boolean;
  readonly home: Route | null;
  /** The route to the task list. Set only for exams. */
  readonly tasks?: Route;
  /** The route to the debrief, if it is not the level's regular debrief screen. */
  readonly debrief?: Route;
  /** Defaults to all aids. */
  readonly aids?: Aids;
  readonly grading?: RunGrading | null;
  readonly isReview?: boolean;
}

const alwaysFalse = createStore(false);

function createSoloContext({ storage }: AppServices, { level }: Session): GameModeContext {
  const design = findDesignByLevelId(level.id);
  return {
    saveRun: (run) => writeCurrentRun(storage, run),
    createPacer,
    isOwn: true,
    home: design === null ? null : { screen: 'sandbox', design },
  };
}

/** Creates a game that paces the session, autosaves it, and records the result in the user's progress. */
export function startGame(
  services: AppServices,
  session: Session,
  { hints, joined, pinnedOutput = {} }: RunExtras,
  context = createSoloContext(services, session),
): Game {
  const director = createObjectiveTracker(session, hints);
  const isSandbox = context.home?.screen === 'sandbox';
  const isExam = context.tasks !== undefined;
  const isTrial = isSandbox || context.home?.screen === 'try';
  const { aids = ALL_AIDS, isForeignLevel = false } = context;
  const disclosure = isTrial ? fullDisclosure : getRunDisclosure(session.level, isExam, aids.clusterView);
  const undoHistory = createUndoHistory(session, joined, isSandbox ? listSandboxActions : undefined);
  const pacer = context.createPacer(session, {
    now: () => performance.now(),
    schedule(callback) {
      const frame = requestAnimationFrame(callback);
      return () => cancelAnimationFrame(frame);
    },
    // Stopping at a hidden state change would reveal when it happened.
    endsStep: disclosure.internals
      ? undefined
      : (before, after) => hasVisibleChange(before, after, disclosure),
  });
  const applySpeedSettings = () => pacer.setSlowsDown(services.settings.get().slowsDown);
  applySpeedSettings();
  const unsubscribeSettings = services.settings.subscribe(applySpeedSettings);
  getPinnedOutputStore(session).set(pinnedOutput);
  const autosaver = startAutosave(context.saveRun, session, {
    director,
    undoHistory,
    prepareReport: () => prepareDesignScores(services.storage, session),
  });
  const isRecorded = context.isOwn && !isExam && !isTrial && !isForeignLevel;
  const stopRecording = isRecorded ? recordResultOnEnd(services, session, autosaver) : () => {};
  const onVisibility = () => {
    pacer.setHidden(document.hidden);
    if (document.hidden) void autosaver.flush();
  };
  document.addEventListener('visibilitychange', onVisibility);
  pacer.setHidden(document.hidden);
  return {
    session,
    pacer,
    isLed: pacer.isLed ?? alwaysFalse,
    isOwn: context.isOwn,
    isForeignLevel,
    home: context.home,
    isExam,
    isTrial,
    disclosure,
    tasks: context.tasks ?? null,
    debrief: context.debrief ?? { screen: 'debrief', levelId: session.level.id },
    aids,
    grading: context.grading ?? null,
    isReview: context.isReview ?? false,
    view: createStore<DeskView>({ kind: 'room' }),
    director,
    undoHistory,
    flush: () => autosaver.flush(),
    async close() {
      document.removeEventListener('visibilitychange', onVisibility);
      unsubscribeSettings();
      pacer.stop();
      stopRecording();
      undoHistory.stop();
      await autosaver.stop();
    },
  };
}

/**
 * When the run ends, adds its result to the user's progress and schedules a review. Ignores runs that have
 * already ended. Returns a function that unsubscribes.
 */
function recordResultOnEnd(services: AppServices, session: Session, autosaver: Autosaver): () => void {
  const isRunning = () => session.frame().world.goal.outcome === 'running';
  // Runs started from the level editor do not earn medals.
  if (!isRunning() || parseEditorPlayMode(session.level.id) !== null) return () => {};
  const stop = session.subscribe(() => {
    if (isRunning()) return;
    stop();
    // The report plays the reference solution to compute par, so defer it until after this frame.
    setTimeout(async () => {
      await prepareDesignScores(services.storage, session);
      const report = session.report();
      // Save the finished run first. Otherwise a reload could finish it again and count it twice.
      await autosaver.flush();
      void services.progress.change((current) => addRunToProgress(current, session.level.id, report));
      import('../platform/progress/schedule-level-review.ts').then(
        ({ scheduleLevelReview: rememberRun }) => rememberRun(services, session.level.id, report),
        // The import can fail offline. The review is then scheduled the next time the level is played.
        () => {},
      );
    }, 0);
  });
  return stop;
}
