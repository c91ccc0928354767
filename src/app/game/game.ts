import { createDirector, createPacer, type Pacer, type PacerHost, type Session } from '#session';
import { withRun } from '../progress/progress.ts';
import type { Route } from '../routes/route.ts';
import type { Services } from '../services/services.ts';
import { createStore, type Followed } from '../store/external-store.ts';
import { workshopOf } from '../store/own-levels.ts';
import { type RunRecord, writeRun } from '../store/runs.ts';
import { type Deeds, watchDeeds } from './deeds.ts';
import { keepRun, type RunKeeper } from './keep-run.ts';

/** A session with its pacer, hints and undo history. It lives outside React, so it survives a view crash. */
export interface Game {
  readonly session: Session;
  readonly pacer: Pacer;
  /** Whether the instructor controls the speed. */
  readonly isLed: Followed<boolean>;
  /** Whether the local user is playing rather than watching. */
  readonly isOwn: boolean;
  /** The route at which the game is played, or null for the level's regular play screen. */
  readonly home: Route | null;
  /** Whether this is an exam lab, whose results are withheld until the exam ends. */
  readonly isExam: boolean;
  /** Whether this is a sandbox with no objectives and no effect on progress. */
  readonly isTrial: boolean;
  /** The route to the exam's task list, or null outside an exam. */
  readonly tasks: Route | null;
  readonly director: ReturnType<typeof createDirector>;
  readonly deeds: Deeds;
  /** Saves pending changes and resolves when they are stored. */
  flush(): Promise<void>;
  /** Stops the clock and autosaving. The session remains readable. */
  close(): Promise<void>;
}

/** Defines how a run is stored and paced in solo play, a class or an exam. */
export interface RunPlace {
  keep(run: RunRecord): Promise<void>;
  /** Creates the pacer. While its `isLed` store is true, the trainee cannot change the speed. */
  makePacer(session: Session, host: PacerHost): Pacer & { readonly isLed?: Followed<boolean> };
  /** Whether the result counts toward the local user's progress. */
  readonly isOwn: boolean;
  readonly home: Route | null;
  /** The route to the task list. Set only for exams. */
  readonly tasks?: Route;
}

const never = createStore(false);

const ownPlace = ({ keeper }: Services): RunPlace => ({
  keep: (run) => writeRun(keeper, run),
  makePacer: createPacer,
  isOwn: true,
  home: null,
});

/** Creates a game that paces the session, autosaves it, and records the result in the user's progress. */
export function startGame(
  services: Services,
  session: Session,
  { hints, joined }: Pick<RunRecord, 'hints' | 'joined'>,
  place = ownPlace(services),
): Game {
  const director = createDirector(session, hints);
  const deeds = watchDeeds(session, joined);
  const pacer = place.makePacer(session, {
    now: () => performance.now(),
    schedule(callback) {
      const frame = requestAnimationFrame(callback);
      return () => cancelAnimationFrame(frame);
    },
  });
  const { settings } = services;
  const followSettings = () => pacer.setSlowsDown(settings.get().slowsDown);
  followSettings();
  const stopFollowing = settings.subscribe(followSettings);
  const keeper = keepRun(place.keep, session, { director, deeds });
  const isExam = place.tasks !== undefined;
  const isTrial = place.home?.screen === 'try';
  const stopCounting =
    place.isOwn && !isExam && !isTrial ? countWhenEnded(services, session, keeper) : () => {};
  const onVisibility = () => {
    pacer.setHidden(document.hidden);
    if (document.hidden) void keeper.flush();
  };
  document.addEventListener('visibilitychange', onVisibility);
  pacer.setHidden(document.hidden);
  return {
    session,
    pacer,
    isLed: pacer.isLed ?? never,
    isOwn: place.isOwn,
    home: place.home,
    isExam,
    isTrial,
    tasks: place.tasks ?? null,
    director,
    deeds,
    flush: () => keeper.flush(),
    async close() {
      document.removeEventListener('visibilitychange', onVisibility);
      stopFollowing();
      pacer.stop();
      stopCounting();
      deeds.stop();
      await keeper.stop();
    },
  };
}

/** Records the result once, when the run ends. Ignores runs that have already ended. */
function countWhenEnded(services: Services, session: Session, keeper: RunKeeper): () => void {
  const isRunning = () => session.frame().world.goal.outcome === 'running';
  // Runs started from the level editor do not earn medals.
  if (!isRunning() || workshopOf(session.level.id) !== null) return () => {};
  const stop = session.subscribe(() => {
    if (isRunning()) return;
    stop();
    // The report plays the reference solution to compute par, so defer it until after this frame.
    setTimeout(async () => {
      const report = session.report();
      // Save the finished run first. Otherwise a reload could finish it again and count it twice.
      await keeper.flush();
      void services.progress.change((now) => withRun(now, session.level.id, report));
      import('../progress/remember-run.ts').then(
        ({ rememberRun }) => rememberRun(services, session.level.id, report),
        // The import can fail offline. The review is then scheduled the next time the level is played.
        () => {},
      );
    }, 0);
  });
  return stop;
}
