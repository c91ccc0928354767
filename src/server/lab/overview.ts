import { setTimeout as sleep } from 'node:timers/promises';
import {
  type AttemptResult,
  type DeskOverview,
  findStruggle,
  getLabActivity,
  getLevelStorageKey,
  getRunSeed,
  type InjectableFault,
  type ReportedDeskState,
} from '#classroom';
import { readRequestedNames } from '../admission/seat-requests.ts';
import { isLabSeat, type Lab, type SeatIn } from '../classes/class-kinds.ts';
import type { ClassStore } from '../store/class-store.ts';
import { listDeskSeats } from '../team/team-seats.ts';
import type { VerifierProcess } from '../verifier/verifier-process.ts';
import type { AttemptVerifier } from './attempt-verifier.ts';
import { isRunInProgress } from './command-recipients.ts';
import { scoreAttempt } from './lab-grades.ts';

/** Provides a class's desk overviews and injectable faults, which are computed by replaying the logs. */
export class ClassOverviewService {
  private readonly store: ClassStore;
  private readonly verifier: VerifierProcess;
  private readonly attempts: AttemptVerifier;

  constructor(store: ClassStore, verifier: VerifierProcess, attempts: AttemptVerifier) {
    this.store = store;
    this.verifier = verifier;
    this.attempts = attempts;
  }

  /**
   * Returns the overview of each desk in a class. A run that takes longer than `maxWaitMs` to verify is
   * returned with its previous results and `isVerifying`.
   */
  async desks(classId: string, maxWaitMs?: number): Promise<readonly DeskOverview[]> {
    const [seats, states, isRequested] = await Promise.all([
      listDeskSeats(this.store, classId),
      this.store.states(classId),
      readRequestedNames(this.store.db, classId),
    ]);
    const isSlow = seats.some((seat) => isLabSeat(seat) && getLabActivity(seat.class).isSlowToVerify);
    const waitMs = maxWaitMs ?? (isSlow ? this.attempts.waitMs : undefined);
    const deadline = waitMs === undefined ? [] : [sleep(waitMs, null, { ref: false })];
    const desks = seats.map(async (seat) => {
      const state = states.get(seat.id);
      const isAskedFor = isRequested(seat.name);
      if (state === undefined || !isLabSeat(seat)) return { ...deskOf(seat, state, []), isAskedFor };
      const verified = await Promise.race([this.attempts.verifyThrough(seat, state), ...deadline]);
      const attempts = (verified ?? this.attempts.lastKnown(seat)).map((one) =>
        scoreAttempt(seat.class, one),
      );
      const desk = { ...deskOf(seat, state, attempts), isAskedFor };
      const current = verified === null ? { ...desk, isVerifying: true as const } : desk;
      const { isSlowToVerify, score } = getLabActivity(seat.class);
      if (!isSlowToVerify) return current;
      if (verified === null && isOutdated(desk, state)) return { ...current, row: null };
      return score === 'design' ? this.withDesign(current, seat) : current;
    });
    return Promise.all(desks);
  }

  /** Adds the scores of the best tested design. */
  private withDesign(desk: DeskOverview, seat: SeatIn<Lab>): DeskOverview {
    const { row } = desk;
    if (row?.outcome !== 'running') return desk;
    return { ...desk, row: { ...row, design: this.attempts.previewDesign(seat) ?? null } };
  }

  /** Returns the seats, among these desks, whose run has only waiting left. The desks must have been verified. */
  async waiting(desks: readonly DeskOverview[]): Promise<readonly string[]> {
    const seats: string[] = [];
    // One request at a time lets the verifier follow the class in between.
    for (const { id, row } of desks)
      if (row?.outcome === 'running' && (await this.verifier.request<boolean>({ t: 'isWaiting', seat: id })))
        seats.push(id);
    return seats;
  }

  /** Returns the names of the trainees, among these seats or all, whom an immediate fault would affect. */
  async playing(classId: string, seats: readonly string[]): Promise<readonly string[]> {
    const [all, states] = await Promise.all([listDeskSeats(this.store, classId), this.store.states(classId)]);
    return all
      .filter(
        ({ id }) => (seats.length === 0 || seats.includes(id)) && isRunInProgress(states.get(id), Date.now()),
      )
      .map(({ name }) => name);
  }

  /**
   * The faults that could be injected on these seats, or on all seats if none are given. Without a run in
   * progress, it lists those of a new run, which can be scheduled.
   */
  async faults(classId: string, seats: readonly string[]): Promise<readonly InjectableFault[]> {
    const desks = await this.desks(classId);
    const requested = new Set(seats);
    const selected = desks.map(({ id }) => id).filter((id) => requested.size === 0 || requested.has(id));
    const faults = await this.verifier.request<readonly InjectableFault[]>({ t: 'faults', seats: selected });
    const lab = faults.length === 0 ? await this.store.activityById(classId) : null;
    if (lab?.kind !== 'lab' || getLabActivity(lab).faults !== 'injected') return faults;
    const level = await this.store.level(getLevelStorageKey(lab));
    return level === null
      ? []
      : this.verifier.request({ t: 'initialFaults', level, seed: desks[0]?.seed ?? 1 });
  }
}

/** Whether a run has ended or restarted since these results. It then has no figures until it is verified. */
const isOutdated = ({ row, attempts }: DeskOverview, state: ReportedDeskState): boolean =>
  row?.outcome === 'running' ? state.isFinished === true : attempts.at(-1)?.attempt !== state.attempt;

function deskOf(
  seat: SeatIn & Pick<DeskOverview, 'members'>,
  state: ReportedDeskState | undefined,
  attempts: readonly AttemptResult[],
): Omit<DeskOverview, 'isAskedFor'> {
  return {
    id: seat.id,
    name: seat.name,
    ...(seat.members && { members: seat.members }),
    seed: isLabSeat(seat) ? getRunSeed(seat.seed, seat.class, state) : seat.seed,
    heard: state?.heard ?? null,
    acted: state?.acted ?? null,
    hints: state?.hints ?? 0,
    isHandRaised: state?.isHandRaised ?? false,
    isLent: state?.isLent ?? false,
    attempt: state?.attempt ?? 1,
    have: state?.have ?? 0,
    row: attempts.at(-1)?.row ?? null,
    doubt: attempts.at(-1)?.doubt ?? null,
    attempts,
    struggle: state && findStruggle(state, Date.now()),
  };
}
