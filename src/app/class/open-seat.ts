import { levelIndex } from 'virtual:levels';
import {
  attemptOf,
  Desk,
  DeskLine,
  type DeskMemory,
  type LineState,
  type Seat,
  type WhyOver,
} from '#classroom';
import type { Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { openAnySave, replayRun } from '#released';
import { createSession, fullLog, type RecordedRun, type Session } from '#session';
import { askServer, type Refused } from '../api/ask-server.ts';
import { browserLine } from '../api/browser-line.ts';
import { enterClassSession, leaveGame } from '../game/enter-game.ts';
import type { Game } from '../game/game.ts';
import { knowsHeld } from '../hosted-exam/held-record.ts';
import type { Services } from '../services/services.ts';
import { createStore, type Followed } from '../store/external-store.ts';
import { type RunRecord, setAsideRun, writeRun } from '../store/runs.ts';
import { type Dealings, deal } from './dealings.ts';
import { cancelSeatRequest, checkSeatRequest } from './join-class.ts';
import { FRESH, forgetSeat, type KeptSeat, readSeat, storeToken, writeSeat } from './kept-seat.ts';
import { LedPacer } from './led-pacer.ts';

/** The server's copy of a seat and its run. */
interface SeatAnswer extends RecordedRun {
  readonly seat: Seat;
  readonly level: CompiledLevel;
  readonly kept: { readonly attempt: number; readonly seq: number };
}

/** The seat that a trainee is using, with its game and its connection to the class server. */
export interface OpenSeat {
  readonly seat: Seat;
  readonly game: Game;
  readonly line: Followed<LineState>;
  readonly dealings: Dealings;
  /** Replaces a placeholder name with the trainee's chosen name. */
  rename(name: string): Promise<Result<unknown, Refused>>;
  /** Restarts the level as a new attempt. */
  restart(): Promise<void>;
  close(): void;
}

export type SeatEntry =
  /** The PIN belongs to an exam session. */
  | { readonly kind: 'exam'; readonly token: string }
  | { readonly kind: 'seat'; readonly open: OpenSeat }
  /** This browser has not joined the class yet. */
  | { readonly kind: 'join' }
  /** The name is in use, and the instructor has not yet approved this browser's request for the seat. */
  | { readonly kind: 'waits' }
  | { readonly kind: 'denied' }
  | { readonly kind: 'noServer' }
  | { readonly kind: 'over'; readonly why: WhyOver };

interface Found {
  readonly session: Session;
  readonly memory: DeskMemory;
  readonly run: KeptSeat['run'];
}

/**
 * Restores the local run, or the server's copy if it is further along because the trainee used another
 * browser.
 */
async function furthest(kept: KeptSeat, answer: SeatAnswer | null): Promise<Found | null> {
  const opened = kept.run === null ? null : await openAnySave(kept.run.save, () => answer?.level ?? null);
  const own = opened?.ok === true ? opened.value : null;
  if (answer === null) return own === null ? null : { session: own, memory: kept, run: kept.run };
  const { seat, level, entries } = answer;
  // The trainee restarted in this browser, so the server's run is out of date.
  if (own === null && kept.restarts >= answer.kept.attempt)
    return { session: createSession({ level, seed: seat.seed }), memory: kept, run: null };
  const attempt = own === null ? 0 : attemptOf(kept, own);
  const isBehind =
    answer.kept.attempt > attempt ||
    (answer.kept.attempt === attempt && entries.length > (own === null ? 0 : fullLog(own).length));
  if (own !== null && !isBehind) return { session: own, memory: kept, run: kept.run };
  const memory = own === null ? FRESH : kept;
  const replayed = await replayRun(level, seat.seed, { ...answer, hash: null });
  // A run that cannot be replayed stays on the server, flagged, and the trainee starts the next attempt.
  return replayed.ok
    ? { session: replayed.value, memory: { ...memory, restarts: answer.kept.attempt - 1 }, run: null }
    : {
        session: createSession({ level, seed: seat.seed }),
        memory: { ...memory, restarts: answer.kept.attempt },
        run: null,
      };
}

/**
 * Opens this browser's seat in a class. If the server cannot be reached, the game resumes from local data.
 */
export async function openSeat(
  services: Services,
  pin: string,
  onOver: (why: WhyOver) => void,
): Promise<SeatEntry> {
  // Save any open game first, because it may belong to this seat.
  await leaveGame();
  const request = await checkSeatRequest(services.keeper, pin);
  if (request !== null) return { kind: request };
  const kept = await readSeat(services.keeper, pin);
  if (kept === null) return { kind: 'join' };
  const { token } = kept;
  const answer = await askServer<SeatAnswer | { readonly waits: true } | { readonly isExam: true }>(
    'GET',
    'seat',
    { token },
  );
  if (!answer.ok && answer.error.code === 'noSeat') return { kind: 'over', why: 'removed' };
  const known = answer.ok ? answer.value : null;
  if (known !== null && 'waits' in known) return { kind: 'waits' };
  if (known === null && (await knowsHeld(services.keeper, pin, token))) return { kind: 'exam', token };
  if (known !== null && 'isExam' in known) return { kind: 'exam', token };
  const found = await furthest(kept, known);
  const seat = known?.seat ?? kept.seat;
  if (found === null || seat === null) return { kind: 'noServer' };
  return { kind: 'seat', open: await sitDown(services, pin, { ...kept, seat }, found, onOver) };
}

async function sitDown(
  services: Services,
  pin: string,
  { seat, token }: KeptSeat & { readonly seat: Seat },
  { session, memory, run }: Found,
  onOver: (why: WhyOver) => void,
): Promise<OpenSeat> {
  const state = createStore<LineState>({ isUp: false, waitsSince: null });
  const desk = new Desk(
    session,
    memory,
    (newer) => {
      dealings.take(newer);
      void game.flush();
    },
    () => Date.now(),
  );
  const dealings = deal(session, memory.orders, (now) => {
    Object.assign(desk, now);
    line.tell();
  });
  const keep = (kept: Partial<KeptSeat> & Pick<KeptSeat, 'run'>) =>
    writeSeat(services.keeper, pin, { version: 1, token, seat, ...desk.memory(), ...kept });
  const game = await enterClassSession(services, session, run ?? { hints: {}, joined: [] }, {
    isOwn: true,
    home: { screen: 'class', pin },
    makePacer: (_session, host) => new LedPacer(desk, host, seat.settings.clock === 'class'),
    keep: takenHome(services, (record) => keep({ run: record })),
  });
  const line = new DeskLine(desk, token, browserLine, {
    onState: (next) => state.set(next),
    onOver: (why) => {
      void leaveGame();
      onOver(why);
    },
  });
  const stop = tellOfDeeds(game, desk, line);
  const close = () => {
    stop();
    line.close();
  };
  return {
    seat,
    game,
    line: state,
    dealings,
    rename: (name) => askServer('POST', 'seat/name', { token, body: { name } }),
    async restart() {
      close();
      await leaveGame();
      await keep({ ...desk.memoryAnew(), run: null });
    },
    close,
  };
}

/** Also saves a finished class run as a personal run, so that it remains after the class is deleted. */
function takenHome({ keeper, ownLevels }: Services, keep: (run: RunRecord) => Promise<void>) {
  let isHome = false;
  return async (run: RunRecord) => {
    await keep(run);
    const isKnown = levelIndex.some(({ id }) => id === run.levelId) || run.levelId in ownLevels.get();
    if (run.outcome === 'running' || isHome || !isKnown) return;
    isHome = true;
    await setAsideRun(keeper, run.levelId);
    await writeRun(keeper, run);
  };
}

/**
 * Syncs immediately after each command and at the end of the run, and keeps the hint count current. Returns a
 * function that unsubscribes.
 */
function tellOfDeeds({ session, director }: Game, desk: Desk, line: DeskLine): () => void {
  const countHints = () => {
    desk.hints = Object.values(director.shown()).reduce((sum, stages) => sum + stages, 0);
  };
  countHints();
  let logged = session.log().length;
  const stops = [
    director.subscribe(countHints),
    session.subscribe(() => {
      const { length } = session.log();
      if (length !== logged || session.frame().world.goal.outcome !== 'running') line.tell();
      logged = length;
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}

/** Stores the seat token from an LTI launch. Earlier local progress in that seat is preserved. */
export async function takeLaunched({ keeper }: Services, pin: string, token: string): Promise<void> {
  await storeToken(keeper, pin, token);
}

/** Withdraws a pending seat request or, if there is none, forgets this browser's seat. */
export async function forget({ keeper }: Services, pin: string): Promise<void> {
  if (!(await cancelSeatRequest(keeper, pin))) await forgetSeat(keeper, pin);
}
