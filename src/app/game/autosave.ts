import { getOutcome, isEmptyWorkspace, type ObjectiveTracker, type Session } from '#session';
import type { RunRecord } from '../platform/store/runs.ts';
import { requestPersistentStorage } from '../platform/store/storage-persistence.ts';
import { beforeReloadHooks } from '../platform/updates/new-build.ts';
import { getEffortStore, getPinnedOutputStore } from './run-stores.ts';
import type { UndoHistory } from './undo-history.ts';

/** The maximum time by which the save lags behind the run. */
const AUTOSAVE_INTERVAL_MS = 1000;
/** The maximum time by which the save lags behind typing in an editor. */
const DRAFT_INTERVAL_MS = 250;

/** Saves a run automatically while it is played. */
export interface Autosaver {
  flush(): Promise<void>;
  stop(): Promise<void>;
}

interface AutosaveSources {
  readonly director: ObjectiveTracker;
  readonly undoHistory: UndoHistory;
  /** Does the slow part of the report off the main thread. The save of a finished run includes the report. */
  readonly prepareReport?: () => Promise<void>;
}

/** Saves after every command and change to a file, and once per second while the clock runs. Writes are serialized. */
export function startAutosave(
  persist: (run: RunRecord) => Promise<void>,
  session: Session,
  { director, undoHistory, prepareReport }: AutosaveSources,
): Autosaver {
  const pinnedOutput = getPinnedOutputStore(session);
  let savedWorld: unknown = null;
  let savedLogLength = session.log().length;
  let hasFiles = !isEmptyWorkspace(session.workspace.get());
  let timer: ReturnType<typeof setTimeout> | undefined;
  let chain = Promise.resolve();

  const markChanged = () => {
    savedWorld = null;
  };
  const write = async () => {
    clearTimeout(timer);
    timer = undefined;
    if (session.frame().world.goal.outcome !== 'running') await prepareReport?.();
    const { world } = session.frame();
    // Do not save an untouched run, because it would overwrite the previous one.
    hasFiles ||= !isEmptyWorkspace(session.workspace.get());
    const isUntouched = world.now === 0 && session.log().length === 0 && session.takenBack() === 0;
    if (savedWorld === world || (isUntouched && !hasFiles)) return;
    savedWorld = world;
    savedLogLength = session.log().length;
    const effort = getEffortStore(session).get();
    await persist({
      version: 1,
      levelId: session.level.id,
      save: session.save(),
      outcome: getOutcome(session),
      hints: director.shown(),
      joined: undoHistory.groupedCommandSeqs(),
      pinnedOutput: pinnedOutput.get(),
      ...(effort && { effort }),
      updatedAt: Date.now(),
    });
    if (savedLogLength > 0 || hasFiles) void requestPersistentStorage();
  };
  const flush = () => {
    const written = chain.then(write);
    // The caller sees the error, and the next flush tries again.
    chain = written.catch(markChanged);
    return written;
  };
  const unsubscribe = session.subscribe((frame) => {
    const hasEnded = frame.world.goal.outcome !== 'running';
    if (session.log().length !== savedLogLength) void flush();
    // A finished run's save includes its report, which is slow to compute, so defer it past this frame.
    else timer ??= setTimeout(() => void flush(), hasEnded ? 0 : AUTOSAVE_INTERVAL_MS);
  });
  const saveAgain = () => {
    markChanged();
    void flush();
  };
  const stops = [director, pinnedOutput].map((source) => source.subscribe(saveAgain));
  stops.push(unsubscribe, watchWorkspace(session, markChanged, flush));
  beforeReloadHooks.add(flush);
  return {
    flush,
    async stop() {
      beforeReloadHooks.delete(flush);
      for (const stop of stops) stop();
      await flush();
    },
  };
}

/** Saves a changed file immediately, and a draft after a short delay. Returns a function that stops. */
function watchWorkspace({ workspace }: Session, markChanged: () => void, flush: () => Promise<void>) {
  let known = workspace.get();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const save = () => {
    clearTimeout(timer);
    timer = undefined;
    void flush();
  };
  const unsubscribe = workspace.subscribe(() => {
    const { files, drafts } = workspace.get();
    markChanged();
    if (files !== known.files || drafts.length !== known.drafts.length) save();
    else timer ??= setTimeout(save, DRAFT_INTERVAL_MS);
    known = workspace.get();
  });
  return () => {
    unsubscribe();
    clearTimeout(timer);
  };
}
