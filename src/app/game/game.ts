import type { DeskView, TeamRole } from '#classroom';
import type { Disclosure } from '#cluster-view';
import { rejectedResult } from '#domain';
import {
  createObjectiveTracker,
  createPacer,
  getScriptWaits,
  isOnYourOwn,
  type ObjectiveTracker,
  type Pacer,
  type Session,
} from '#session';
import { getLevelProgress } from '../platform/progress/progress.ts';
import type { Route } from '../platform/routes/route.ts';
import type { AppServices } from '../platform/services.ts';
import { createStore, type ReadableStore, type Store } from '../platform/store/external-store.ts';
import type { RunRecord } from '../platform/store/runs.ts';
import { engineErrorStore } from '../shell/engine-error-notice.tsx';
import { openRunStore } from '../shell/problem/problem-store.ts';
import { startAutosave } from './autosave.ts';
import { prepareDesignScores } from './design-scores/prepare-design-scores.ts';
import type { AnySetup, RunGrading } from './game-setup.ts';
import { createLesson, type Lesson } from './lesson.ts';
import { getRunPermissions, type Permissions } from './modes.ts';
import { createEffort, parseEffort, recordPause } from './own-run.ts';
import { createPacerHost } from './pacer-host.ts';
import { recordResultOnEnd } from './record-result.ts';
import { toRunSource } from './reported-run.ts';
import { getRunDisclosure } from './run-disclosure.ts';
import { openRunStorage, type RunId } from './run-storage.ts';
import { getEffortStore, getPinnedOutputStore } from './run-stores.ts';
import { createUndoHistory, listSandboxActions, type UndoHistory } from './undo-history.ts';
import { wrapSession } from './wrap-session.ts';

/** A session with its pacer, hints and undo history. It lives outside React, so it survives a view crash. */
export interface Game extends RunId {
  /** Distinguishes this game from earlier games of the same run. */
  readonly id: number;
  readonly session: Session;
  readonly pacer: Pacer;
  /** Whether the instructor controls the speed. */
  readonly isLed: ReadableStore<boolean>;
  /** The features of the mode that are turned on for this run. */
  readonly can: Permissions;
  /** The roles whose parts of the room the user has. Outside a team, these are all of them. */
  readonly roles: Readonly<Record<TeamRole, boolean>>;
  /** The information that the cluster view and the inspector can show. */
  readonly disclosure: Disclosure;
  /** The route at which the game is played, or null for the level's regular play screen. */
  readonly home: Route | null;
  /** The route to the run's debrief or, in an exam, to the task list. */
  readonly exit: Route;
  /** Null unless the run is graded in a class or an LMS. */
  readonly grading: RunGrading | null;
  /** Whether the run was opened after its deadline or over the attempt limit. */
  readonly isReview: boolean;
  /** Whether the run's lab has closed or is past its due date, so that repairs no longer count. */
  readonly isCutOff: Store<boolean>;
  /** The screen that the user has open. */
  readonly view: Store<DeskView>;
  readonly director: ObjectiveTracker;
  readonly lesson: Lesson;
  readonly undoHistory: UndoHistory;
  /** Saves pending changes and resolves when they are stored. */
  flush(): Promise<void>;
  /** Stops the clock and saves the run. The session remains readable, but rejects commands. */
  close(): Promise<void>;
}

const OWN_RUN_LIMITS = { coach: false, gradualPanels: false };

const alwaysFalse = createStore(false);
let lastGameId = 0;

/** Creates a game that paces the session, autosaves it, and records the result in the user's progress. */
export function startGame(services: AppServices, { mode, key }: RunId, setup: AnySetup): Game {
  const { hints = {}, joined = [] } = setup.extras ?? {};
  const isOwn = isOnYourOwn(setup.session.frame().world);
  const can = getRunPermissions(mode, setup.session.level, { ...setup.limits, ...(isOwn && OWN_RUN_LIMITS) });
  const submit: Session['submit'] = setup.submit ?? setup.session.submit.bind(setup.session);
  let isOpen = true;
  // A command that arrives after the last save would be lost, so it must not appear to succeed.
  const session = wrapSession(setup.session, {
    submit: (command, actor) => (isOpen ? submit(command, actor) : rejectedResult('run.ended')),
  });
  const stopShowingErrors = showEngineErrors(session);
  const director = createObjectiveTracker(session, hints);
  const disclosure = getRunDisclosure(session.level, mode, can.clusterView);
  const undoHistory = createUndoHistory(session, joined, can.faults ? listSandboxActions : undefined);
  const host = {
    ...createPacerHost(session.level, disclosure, () => services.settings.get().managerMuted),
    scriptWaits: getScriptWaits(session),
  };
  const ownPacer = setup.createPacer?.(host);
  const pacer = ownPacer ?? createPacer(session, host);
  fillRunStores(services, session, setup.extras, isOwn && can.progress);
  const isLed = ownPacer?.isLed ?? alwaysFalse;
  const stopRecordingPause = isOwn && can.controls ? recordPause(session, pacer, isLed) : () => {};
  const save = async (run: RunRecord) => {
    await (setup.save ?? openRunStorage(services.storage, { mode, key }).save)(run);
    setup.onSaved?.(run);
  };
  const autosaver = startAutosave(save, session, {
    director,
    undoHistory,
    prepareReport: () => prepareDesignScores(services.storage, session),
  });
  const stopRecording = can.progress ? recordResultOnEnd(services, session, autosaver) : () => {};
  const stopFollowingPage = followPage(services, pacer, autosaver.flush);
  const game: Game = {
    id: ++lastGameId,
    mode,
    key,
    session,
    pacer,
    isLed,
    can,
    roles: { operator: true, technician: true, lead: true },
    disclosure,
    home: setup.home ?? null,
    exit: setup.exit ?? { screen: 'debrief', levelId: session.level.id },
    grading: setup.grading ?? null,
    isReview: setup.isReview ?? false,
    isCutOff: createStore(false),
    view: createStore<DeskView>({ kind: 'room' }),
    director,
    lesson: createLesson(),
    undoHistory,
    flush: autosaver.flush,
    async close() {
      isOpen = false;
      if (openRunStore.get() === runSource) openRunStore.set(null);
      stopFollowingPage();
      stopRecordingPause();
      pacer.stop();
      stopRecording();
      undoHistory.stop();
      await autosaver.stop().finally(stopShowingErrors);
    },
  };
  const runSource = toRunSource(services.storage, game, setup.listSecrets);
  openRunStore.set(runSource);
  return game;
}

function fillRunStores(
  { progress }: AppServices,
  session: Session,
  extras: AnySetup['extras'],
  hasEffort: boolean,
): void {
  getPinnedOutputStore(session).set(extras?.pinnedOutput ?? {});
  if (hasEffort)
    getEffortStore(session).set(
      parseEffort(extras?.effort) ?? createEffort(getLevelProgress(progress.get(), session.level.id)),
    );
}

function showEngineErrors(session: Session): () => void {
  const unsubscribe = session.onEngineError((error) => {
    const during = typeof error.operation === 'string' ? error.operation : 'command';
    // A report can fail while a view renders, when no store may change.
    queueMicrotask(() => engineErrorStore.set({ during, cause: error }));
  });
  return () => {
    unsubscribe();
    engineErrorStore.set(null);
  };
}

/** Applies the speed settings and the page's visibility, and saves when the page is hidden. */
function followPage({ settings }: AppServices, pacer: Pacer, flush: () => Promise<void>): () => void {
  const applySettings = () => pacer.setSlowsDown(settings.get().slowsDown);
  const onVisibility = () => {
    pacer.setHidden(document.hidden);
    if (document.hidden) void flush();
  };
  applySettings();
  pacer.setHidden(document.hidden);
  const unsubscribe = settings.subscribe(applySettings);
  document.addEventListener('visibilitychange', onVisibility);
  return () => {
    unsubscribe();
    document.removeEventListener('visibilitychange', onVisibility);
  };
}
