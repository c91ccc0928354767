import {
  Desk,
  DeskConnection,
  type DeskSyncState,
  type DisconnectReason,
  getAttemptNumber,
  getGradingOutlook,
  type Seat,
} from '#classroom';
import type { Result } from '#kernel';
import { fullLog, hasSeenAnswerHint, isRealTime, type PacerHost, type Session } from '#session';
import { activateSessionWithContext } from '../../game/active-game.ts';
import { isLocalLevel } from '../../game/custom-levels/level-identity.ts';
import type { Game } from '../../game/game.ts';
import { getLabOptions, getRestartKind, isGradedLab } from '../../game/lab-rules.ts';
import { closeGame } from '../../game/run-actor.ts';
import { type ApiError, apiRequest } from '../../platform/api/api-request.ts';
import { browserSocketHost } from '../../platform/api/browser-socket-host.ts';
import type { AppServices } from '../../platform/services.ts';
import { createStore, type ReadableStore } from '../../platform/store/external-store.ts';
import { archiveRun, type RunRecord, writeCurrentRun } from '../../platform/store/runs.ts';
import {
  deleteStoredSeat,
  readMessageReceipts,
  readSeat,
  type StoredSeat,
  storeSeatToken,
  writeMessageReceipts,
  writeSeat,
} from '../../platform/store/stored-seat.ts';
import { hasHostedExamRecord } from '../hosted-exam/hosted-exam-record.ts';
import { followCourse } from './course-access.ts';
import { createInstructorChannel, type InstructorChannel } from './instructor-channel.ts';
import { InstructorControlledPacer } from './instructor-controlled-pacer.ts';
import { cancelSeatRequest, fetchSeatRequestStatus } from './join-class.ts';
import { createMessageInbox, type MessageInbox } from './message-inbox.ts';
import { type RestoredRun, restoreLatestRun, type SeatResponse, startRun } from './restore-seat-run.ts';

const START_REAL_TIME = { type: 'startRealTime' } as const;

/** The subroute of a class that shows the trainee's debrief. */
export const DEBRIEF_PAGE = 'debrief';

/** The seat that a trainee is using, with its game and its connection to the class server. */
export interface ActiveSeat {
  readonly seat: Seat;
  readonly token: string;
  readonly game: Game;
  /** When this browser opened the seat, in wall-clock ms. */
  readonly openedAt: number;
  /** Whether the trainee has yet to begin this attempt, and therefore sees the briefing first. */
  readonly needsBriefing: boolean;
  readonly line: ReadableStore<DeskSyncState>;
  readonly instructorChannel: InstructorChannel;
  readonly inbox: MessageInbox;
  /** Replaces a placeholder name with the trainee's chosen name. */
  rename(name: string): Promise<Result<unknown, ApiError>>;
  /** Restarts the level as a new attempt. */
  restart(): Promise<void>;
  close(): void;
}

export type OpenSeatResult =
  /** The PIN belongs to an exam session. */
  | { readonly kind: 'exam'; readonly token: string }
  /** The PIN belongs to a course. */
  | { readonly kind: 'course'; readonly token: string }
  | { readonly kind: 'seat'; readonly open: ActiveSeat }
  /** This browser has not joined the class yet. */
  | { readonly kind: 'join' }
  /** The name is in use, and the instructor has not yet approved this browser's request for the seat. */
  | { readonly kind: 'waits' }
  | { readonly kind: 'denied' }
  | { readonly kind: 'noServer' }
  | { readonly kind: 'over'; readonly why: DisconnectReason };

/**
 * Opens this browser's seat in a class. If the server cannot be reached, the game resumes from local data.
 */
export async function openSeat(
  services: AppServices,
  pin: string,
  onOver: (why: DisconnectReason) => void,
): Promise<OpenSeatResult> {
  // Save any open game first, because it may belong to this seat.
  await closeGame(services);
  const request = await fetchSeatRequestStatus(services.storage, pin);
  if (request !== null) return { kind: request };
  const stored = await readSeat(services.storage, pin);
  if (stored === null) return { kind: 'join' };
  const { token } = stored;
  const response = await apiRequest<
    | SeatResponse
    | { readonly waits: true }
    | { readonly isExam: true; readonly coursePin?: string }
    | { readonly isCourse: true }
  >('GET', 'seat', { token });
  if (!response.ok && response.error.code === 'noSeat') return { kind: 'over', why: 'removed' };
  const known = response.ok ? response.value : null;
  if (known !== null && 'waits' in known) return { kind: 'waits' };
  if (known === null && (await hasHostedExamRecord(services.storage, pin, token)))
    return { kind: 'exam', token };
  if (known !== null && 'isExam' in known) {
    if (known.coursePin !== undefined) followCourse(services.storage, known.coursePin, pin);
    return { kind: 'exam', token };
  }
  if (known !== null && 'isCourse' in known) return { kind: 'course', token };
  const found = await restoreLatestRun(stored, known);
  const seat = known?.seat ?? stored.seat;
  if (found === null || seat === null) return { kind: 'noServer' };
  // Store the current lab options, so that they also apply if the next visit is offline.
  if (known !== null) await writeSeat(services.storage, pin, { ...stored, seat });
  const needsBriefing = isUnstarted(found.session, stored.seat === null);
  const run = needsBriefing && known !== null ? withCurrentMode(found, known) : found;
  const { notice } = known ?? getGradingOutlook([], seat.settings.grading ?? {}, Date.now());
  const open = await activateSeat(
    services,
    pin,
    { token, seat, isReview: notice !== undefined },
    run,
    onOver,
  );
  return { kind: 'seat', open: { ...open, needsBriefing } };
}

/** Whether the trainee has done nothing yet. On a shared clock, time can pass before their first visit. */
function isUnstarted(session: Session, isFirstVisit: boolean): boolean {
  const { now, goal } = session.frame().world;
  const hasActed = fullLog(session).some(
    ({ actor, command }) => actor !== 'instructor' && command.type !== START_REAL_TIME.type,
  );
  return goal.outcome === 'running' && !hasActed && (now === 0 || isFirstVisit);
}

/** Replaces an unstarted real-time run if the trainee has since been exempted from that mode. */
function withCurrentMode(found: RestoredRun, response: SeatResponse): RestoredRun {
  const { session, memory } = found;
  if (!isRealTime(session.frame().world) || getLabOptions(response.seat.settings).realTime) return found;
  return startRun(response, { ...memory, restarts: getAttemptNumber(memory, session) });
}

async function activateSeat(
  services: AppServices,
  pin: string,
  { seat, token, isReview }: Pick<ActiveSeat, 'seat' | 'token'> & Pick<Game, 'isReview'>,
  { session, memory, run }: RestoredRun,
  onOver: (why: DisconnectReason) => void,
): Promise<Omit<ActiveSeat, 'needsBriefing'>> {
  const { storage } = services;
  const isForeignLevel = !(await isLocalLevel(services, session));
  const receipts = await readMessageReceipts(storage, pin);
  const saveReceipts = (next: readonly string[]) => void writeMessageReceipts(storage, pin, next);
  const { realTime, fixedSeed: _, ...aids } = getLabOptions(seat.settings);
  // Real-time mode must be the first command of a run, so it precedes the desk's scheduled faults.
  if (realTime && session.query(START_REAL_TIME).ok) session.submit(START_REAL_TIME);
  const state = createStore<DeskSyncState>({ isUp: false, waitsSince: null });
  const desk = new Desk(
    session,
    memory,
    (newer) => {
      channel.take(newer);
      void game.flush();
    },
    () => Date.now(),
  );
  const channel = createInstructorChannel(session, memory.orders, (now) => {
    Object.assign(desk, now);
    connection.sync();
  });
  const save = (stored: Partial<StoredSeat> & Pick<StoredSeat, 'run'>) =>
    writeSeat(storage, pin, { version: 1, token, seat, ...desk.getSavedState(), ...stored });
  const saveRun = (record: RunRecord) => save({ run: record });
  const discard = () => save({ ...desk.getRestartState(getRestartKind(seat.settings)), run: null });
  const game = await activateSessionWithContext(
    services,
    { mode: 'class', key: pin },
    {
      session,
      extras: run,
      home: { screen: 'class', pin },
      exit: { screen: 'class', pin, path: [DEBRIEF_PAGE] },
      limits: { ...aids, progress: !isForeignLevel },
      isReview,
      grading: isGradedLab(seat.settings) ? { hasSeenAnswer: memory.hasSeenAnswer === true } : null,
      createPacer: (host: PacerHost) =>
        new InstructorControlledPacer(desk, host, seat.settings.clock === 'class'),
      discard,
      save: isForeignLevel ? saveRun : withPersonalCopy(services, saveRun),
    },
  );
  const connection = new DeskConnection(desk, token, browserSocketHost, {
    onState: state.set,
    onEnded: (why) => {
      void closeGame(services);
      onOver(why);
    },
  });
  revokeControlWhenOffline(state, channel);
  const close = syncOnChange(game, desk, connection);
  return {
    seat,
    token,
    game,
    openedAt: Date.now(),
    line: state,
    instructorChannel: channel,
    inbox: createMessageInbox(channel.messages, memory.restarts, receipts, saveReceipts),
    rename: (name) => apiRequest('POST', 'seat/name', { token, body: { name } }),
    async restart() {
      close();
      await closeGame(services);
      await discard();
    },
    close,
  };
}

/** Takes back control on a lost connection, because a restarted server has forgotten the instructor's lease. */
function revokeControlWhenOffline(state: ReadableStore<DeskSyncState>, channel: InstructorChannel): void {
  state.subscribe(() => {
    if (!state.get().isUp && (channel.isLent.get() || channel.isWanted.get())) channel.lend(false);
  });
}

/** Wraps `save` to also store a finished class run as a personal run, which outlasts the class. */
function withPersonalCopy({ storage }: AppServices, save: (run: RunRecord) => Promise<void>) {
  let isCopied = false;
  return async (run: RunRecord) => {
    await save(run);
    if (run.outcome === 'running' || isCopied) return;
    isCopied = true;
    await archiveRun(storage, run.levelId);
    await writeCurrentRun(storage, run);
  };
}

/**
 * Syncs immediately after each command, at each objective and at the end of the run, and keeps the hints and the
 * open screen current. Returns a function that unsubscribes and closes the connection.
 */
function syncOnChange(game: Game, desk: Desk, connection: DeskConnection): () => void {
  const { session, director, view, grading } = game;
  const countHints = () => {
    desk.hints = Object.values(director.shown()).reduce((sum, stages) => sum + stages, 0);
    if (grading !== null && hasSeenAnswerHint(session.level, director.shown())) desk.markAnswerSeen();
  };
  const reportView = () => {
    desk.view = view.get();
    // The interim debrief of a closed lab names the cause, and the instructor may yet grant more time.
    const isRunning = session.frame().world.goal.outcome === 'running';
    if (grading !== null && isRunning && desk.view.kind === 'debrief') desk.markAnswerSeen();
  };
  countHints();
  reportView();
  let logged = session.log().length;
  const stops = [
    director.subscribe(countHints),
    view.subscribe(reportView),
    session.subscribe(({ world, events }) => {
      const { length } = session.log();
      const hasProgressed =
        world.goal.outcome !== 'running' || events.some(({ type }) => type === 'objective.met');
      if (length !== logged || hasProgressed) connection.sync();
      logged = length;
    }),
  ];
  return () => {
    for (const stop of stops) stop();
    connection.close();
  };
}

/** Stores the seat token from an LTI launch. Earlier local progress in that seat is preserved. */
export async function storeLtiSeatToken({ storage }: AppServices, pin: string, token: string): Promise<void> {
  await storeSeatToken(storage, pin, token);
}

/** Withdraws a pending seat request or, if there is none, forgets this browser's seat. */
export async function abandonSeat({ storage }: AppServices, pin: string): Promise<void> {
  if (!(await cancelSeatRequest(storage, pin))) await deleteStoredSeat(storage, pin);
}
