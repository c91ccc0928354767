import type { DeskOverview, PossibleFault, Seat } from '#classroom';
import type { Attempts } from './attempts.ts';
import type { Grade } from './judge/judge.ts';
import type { JudgeProcess } from './judge/judge-process.ts';
import type { ClassStore, DeskState } from './store/class-store.ts';

/** The instructor's view of a class. Every result comes from verification, never from a browser. */
export class Overview {
  private readonly store: ClassStore;
  private readonly judge: JudgeProcess;
  private readonly attempts: Attempts;
  private readonly pending = new Map<string, Promise<readonly DeskOverview[]>>();

  constructor(store: ClassStore, judge: JudgeProcess, attempts: Attempts) {
    this.store = store;
    this.judge = judge;
    this.attempts = attempts;
  }

  /** Concurrent requests for the same class share one result. */
  desks(classId: string): Promise<readonly DeskOverview[]> {
    const pending =
      this.pending.get(classId) ?? this.load(classId).finally(() => this.pending.delete(classId));
    this.pending.set(classId, pending);
    return pending;
  }

  /** The faults that could be injected on these seats, or on all seats if none are given. */
  async faults(classId: string, seats: readonly string[]): Promise<readonly PossibleFault[]> {
    const desks = await this.desks(classId);
    const wanted = seats.length === 0 ? desks.map(({ id }) => id) : seats;
    return this.judge.ask({ t: 'faults', seats: wanted });
  }

  /** The attempt's grade so far, or null if it cannot be verified. */
  async grade(seat: Seat, state: DeskState): Promise<Grade | null> {
    const result = (await this.attempts.through(seat, state)).at(-1);
    return result?.score ? { points: result.score.points, isOver: result.row?.outcome !== 'running' } : null;
  }

  private async load(classId: string): Promise<readonly DeskOverview[]> {
    const [seats, states, requested] = await Promise.all([
      this.store.seatsOf(classId),
      this.store.states(classId),
      this.store.askedFor(classId),
    ]);
    return Promise.all(seats.map((seat) => this.desk(seat, states.get(seat.id), requested.has(seat.id))));
  }

  private async desk(seat: Seat, state: DeskState | undefined, isAskedFor: boolean): Promise<DeskOverview> {
    const attempts = state === undefined ? [] : await this.attempts.through(seat, state);
    return {
      id: seat.id,
      name: seat.name,
      seed: seat.seed,
      isAskedFor,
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
    };
  }
}
