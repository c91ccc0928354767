import { type SeatResponse, seatRoutes } from '#api';
import {
  type DeskSyncState,
  getAttemptNumber,
  getGradingOutlook,
  type SavedDeskState,
  type Seat,
} from '#classroom';
import { isModeCommand } from '#domain/selectors';
import type { Result } from '#kernel';
import { err, ok } from '#kernel';
import { fullLog, getLevelActivity, isOnYourOwn, isRealTime, type Session, startRunWith } from '#session';
import { isLocalLevel } from '../../game/custom-levels/level-identity.ts';
import type { Game } from '../../game/game.ts';
import type { GameSetup } from '../../game/game-setup.ts';
import { getLabOptions, getRestartKind, isGradedLab } from '../../game/lab-rules.ts';
import type { Connectable, RunRequest } from '../../game/run-request.ts';
import { type ApiError, apiRequest } from '../../platform/api/api-request.ts';
import type { AppServices } from '../../platform/services.ts';
import type { ReadableStore } from '../../platform/store/external-store.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { archiveRun, type RunRecord, writeCurrentRun } from '../../platform/store/runs.ts';
import {
  readMessageReceipts,
  readSeat,
  writeMessageReceipts,
  writeSeat,
} from '../../platform/store/stored-seat.ts';
import { createDeskLink } from './desk-link.ts';
import { type FoundSeat, findSeat, type LabSeat } from './find-seat.ts';
import type { InstructorChannel } from './instructor-channel.ts';
import { InstructorControlledPacer } from './instructor-controlled-pacer.ts';
import { createMessageInbox, type MessageInbox } from './message-inbox.ts';
import { type RestoredRun, restoreLatestRun, startRun } from './restore-seat-run.ts';
import { discardSeatFiles, keepSeatFiles } from './seat-files.ts';
import type { TeamLink } from './team/team-link.ts';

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
  readonly syncState: ReadableStore<DeskSyncState>;
  readonly instructorChannel: InstructorChannel;
  readonly inbox: MessageInbox;
  /** Present in a team lab. */
  readonly team?: TeamLink;
  /** Replaces a placeholder name with the trainee's chosen name. */
  rename(name: string): Promise<Result<unknown, ApiError>>;
}

export type SeatDetails = Omit<ActiveSeat, 'game'>;

/** Resumes a lab from the local run or the server's copy. `found` saves the first request to the server. */
export function createSeatRequest(
  pin: string,
  found: LabSeat,
): RunRequest<FoundSeat, { readonly details: SeatDetails }> {
  return {
    mode: 'class',
    key: pin,
    async restore({ services, cause, signal }) {
      const { storage } = services;
      const lab = cause === 'open' ? found : await findSeat(storage, pin);
      if (lab.kind !== 'lab') return err(lab);
      const { response } = lab;
      const stored = await readSeat(storage, pin);
      if (stored === null) return err({ kind: 'join' } as const);
      const latest = await restoreLatestRun(stored, response);
      const seat = response?.seat ?? stored.seat;
      if (latest === null || seat === null) return err({ kind: 'noServer' } as const);
      signal.throwIfAborted();
      // Store the current lab options, so that they also apply if the next visit is offline.
      if (response !== null) await writeSeat(storage, pin, { ...stored, seat });
      const needsBriefing = isUnstarted(latest.session, stored.seat === null);
      const run = needsBriefing && response !== null ? await withCurrentMode(latest, response) : latest;
      const { notice } = response ?? getGradingOutlook([], seat.settings.grading ?? {}, Date.now());
      const setup = await createSetup(services, pin, { token: stored.token, seat, needsBriefing }, run);
      return ok({ ...setup, isReview: notice !== undefined });
    },
  };
}

/** Whether the trainee has done nothing yet. On a shared clock, time can pass before their first visit. */
export function isUnstarted(session: Session, isFirstVisit: boolean): boolean {
  const { now, goal } = session.frame().world;
  if (goal.outcome !== 'running' || (now > 0 && !isFirstVisit)) return false;
  return !fullLog(session).some(
    ({ actor, command }) => actor !== 'instructor' && !isModeCommand(command.type),
  );
}

/** Replaces an unstarted run if the trainee has since been exempted from its mode. */
async function withCurrentMode(found: RestoredRun, response: SeatResponse): Promise<RestoredRun> {
  const { session, memory } = found;
  const { world } = session.frame();
  const { onYourOwn, realTime } = getLabOptions(response.seat.settings);
  if ((realTime || !isRealTime(world)) && (onYourOwn || !isOnYourOwn(world))) return found;
  return (await startRun(response, { ...memory, restarts: getAttemptNumber(memory, session) })) ?? found;
}

async function createSetup(
  services: AppServices,
  pin: string,
  { seat, token, needsBriefing }: Pick<ActiveSeat, 'seat' | 'token' | 'needsBriefing'>,
  { session, memory, run }: RestoredRun,
): Promise<GameSetup<'class'> & Connectable<FoundSeat> & { readonly details: SeatDetails }> {
  const { storage } = services;
  const isLocal = await isLocalLevel(services, session);
  await keepSeatFiles(storage, seat, token, session);
  const { onYourOwn, realTime, fixedSeed: _, ...aids } = getLabOptions(seat.settings);
  const { layout, isGenerated } = getLevelActivity(session.level);
  // The mode must be the first command of a run, so it precedes the desk's scheduled faults.
  startRunWith(session, { onYourOwn, realTime }, isGradedLab(seat.settings));
  const { desk, channel, syncState, connect } = createDeskLink(session, memory, token);
  const store = (state: SavedDeskState, record: RunRecord | null) =>
    writeSeat(storage, pin, { version: 1, token, seat, ...state, run: record });
  const save = (record: RunRecord) => store(desk.getSavedState(), record);
  return {
    session,
    extras: run,
    home: { screen: 'class', pin },
    exit: { screen: 'class', pin, ...(layout !== 'quarters' && { path: [DEBRIEF_PAGE] }) },
    // A level that this browser lacks, or has in a different version, must not change its medals.
    limits: { ...aids, progress: isLocal || isGenerated },
    grading: isGradedLab(seat.settings)
      ? { hasSeenAnswer: desk.getSavedState().hasSeenAnswer === true }
      : null,
    listSecrets: () => ({ names: [seat.name], tokens: [pin, token] }),
    createPacer: (host) => new InstructorControlledPacer(desk, host, seat.settings.clock === 'class'),
    save: isLocal ? withPersonalCopy(services, save) : save,
    async discard() {
      await store(desk.getRestartState(getRestartKind(seat.settings, session)), null);
      await discardSeatFiles(storage, seat);
    },
    connect: (game, { end }) => connect(game, (why) => end({ kind: 'over', why })),
    details: await createSeatDetails(storage, pin, memory, {
      seat,
      token,
      needsBriefing,
      syncState,
      instructorChannel: channel,
    }),
  };
}

export async function createSeatDetails(
  storage: KeyValueStore,
  pin: string,
  { restarts }: SavedDeskState,
  details: Omit<SeatDetails, 'openedAt' | 'inbox' | 'rename'>,
): Promise<SeatDetails> {
  const receipts = await readMessageReceipts(storage, pin);
  const saveReceipts = (next: readonly string[]) => void writeMessageReceipts(storage, pin, next);
  return {
    ...details,
    openedAt: Date.now(),
    inbox: createMessageInbox(details.instructorChannel.messages, restarts, receipts, saveReceipts),
    rename: (name) => apiRequest(seatRoutes.rename({ body: { name } }), { token: details.token }),
  };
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
