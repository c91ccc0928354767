import { createDirector, createPacer, type Pacer, type PacerHost, type Session } from '#session';
import { withRun } from '../progress/progress.ts';
import type { Route } from '../routes/route.ts';
import type { Services } from '../services/services.ts';
import { createStore, type Followed } from '../store/external-store.ts';
import { workshopOf } from '../store/own-levels.ts';
import { type RunRecord, writeRun } from '../store/runs.ts';
import { type Deeds, watchDeeds } from './deeds.ts';
import { keepRun, type RunKeeper } from './keep-run.ts';

/** A running game with everything around it. Lives outside React: no crash of a view can touch it. */
export interface Game {
  readonly session: Session;
  readonly pacer: Pacer;
  /** Whether somebody else decides how time passes. */
  readonly isLed: Followed<boolean>;
  /** Whether who sits here plays it; else he looks on. */
  readonly isOwn: boolean;
  /** The page on which it is played; null: the page of its level. */
  readonly home: Route | null;
  /** Whether it is a task of an exam: nothing is told of it before the end. */
  readonly isExam: boolean;
  /** Whether something is only tried in it: nothing is asked for, and nothing counts. */
  readonly isTrial: boolean;
  /** The page with the other tasks of that exam. */
  readonly tasks: Route | null;
  readonly director: ReturnType<typeof createDirector>;
  readonly deeds: Deeds;
  /** Writes what is not yet written; resolves when it is. */
  flush(): Promise<void>;
  /** Stops time and keeping. The session itself stays readable. */
  close(): Promise<void>;
}

/** What a run belongs to: the player alone, or a class or an exam besides. */
export interface RunPlace {
  keep(run: RunRecord): Promise<void>;
  /** Whose pacer says that it is led decides nothing himself. */
  makePacer(session: Session, host: PacerHost): Pacer & { readonly isLed?: Followed<boolean> };
  /** Whether its end counts for the progress of who sits here. */
  readonly isOwn: boolean;
  readonly home: Route | null;
  /** Of an exam, the page with its tasks. */
  readonly tasks?: Route;
}

const never = createStore(false);

const ownPlace = ({ keeper }: Services): RunPlace => ({
  keep: (run) => writeRun(keeper, run),
  makePacer: createPacer,
  isOwn: true,
  home: null,
});

/** Puts a session into motion: time passes, every command is kept, the end is entered into the progress. */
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

/** Enters the result into the progress, once, when the run ends while it is being played. */
function countWhenEnded(services: Services, session: Session, keeper: RunKeeper): () => void {
  const isRunning = () => session.frame().world.goal.outcome === 'running';
  // Whoever prepares a level wins no medal with it.
  if (!isRunning() || workshopOf(session.level.id) !== null) return () => {};
  const stop = session.subscribe(() => {
    if (isRunning()) return;
    stop();
    // The report runs the reference solution for the floor: not inside the frame that ended the game.
    setTimeout(async () => {
      const report = session.report();
      // The end first: a run that is kept without it would end, and count, once more.
      await keeper.flush();
      void services.progress.change((now) => withRun(now, session.level.id, report));
      import('../progress/remember-run.ts').then(
        ({ rememberRun }) => rememberRun(services, session.level.id, report),
        // Without a network the level is due when it is played next.
        () => {},
      );
    }, 0);
  });
  return stop;
}
