import { randomInt } from 'node:crypto';
import type { Seat } from '#classroom';
import {
  type ArrivedAct,
  afterActs,
  asAsked,
  beginSitting,
  countedInTime,
  endOf,
  GRACE_MS,
  type HeldNews,
  type HeldNow,
  type HeldSeat,
  type NewHeldExam,
  type Paper,
  type RoomRun,
  type TimedAct,
} from '#exam';
import type { CompiledLevel } from '#levels';
import { Refusal } from '../requests.ts';
import type { Statement } from '../store/sql.ts';
import { type CandidateRecord, type ExamStore, insertCandidate, type RunArrival } from './exam-store.ts';
import { type FullPaper, withoutHelp } from './full-paper.ts';

/** Seeds are unsigned 32-bit numbers. */
const SEEDS = 2 ** 32;
/** The number of exam sessions whose content is cached. Others are reloaded from the database. */
const AT_HAND = 8;

/** The actions and lab runs that have been received from a candidate. */
interface Arrived {
  readonly acts: readonly ArrivedAct[];
  readonly arrivals: readonly RunArrival[];
}

type SeatOfExam = Pick<Seat, 'id' | 'classId' | 'name'>;

/** Runs hosted exams: tracks each candidate's time, serves their tasks and records their submissions. */
export class HeldExams {
  readonly store: ExamStore;
  readonly now: () => number;
  private readonly papers = new Map<string, Promise<FullPaper>>();

  /** @param now returns the authoritative wall-clock time in ms */
  constructor(store: ExamStore, now: () => number) {
    this.store = store;
    this.now = now;
  }

  paper(classId: string): Promise<FullPaper> {
    const known = this.papers.get(classId);
    if (known !== undefined) return known;
    const read = this.store.paper(classId).then((body) => JSON.parse(body) as FullPaper);
    read.catch(() => this.papers.delete(classId));
    this.papers.set(classId, read);
    const [oldest = ''] = this.papers.keys();
    if (this.papers.size > AT_HAND) this.papers.delete(oldest);
    return read;
  }

  async settings(classId: string): Promise<NewHeldExam> {
    const found = await this.store.settings(classId);
    if (found === null) throw new Refusal(404, 'noClass');
    return found;
  }

  async candidate(seat: string): Promise<CandidateRecord> {
    const found = await this.store.candidate(seat);
    if (found === null) throw new Refusal(404, 'noSeat');
    return found;
  }

  /** The statement that enrolls a candidate. It belongs in the transaction that creates the seat. */
  enrollment({ id, seed }: Pick<Seat, 'id' | 'seed'>, draw: NewHeldExam['draw']): Statement {
    return insertCandidate(id, draw === 'same' ? seed : randomInt(SEEDS), randomInt(SEEDS));
  }

  /**
   * A withheld review opens when the session has closed and no candidate with extra time is still working.
   */
  async isReviewHeld(classId: string): Promise<boolean> {
    const settings = await this.settings(classId);
    if (settings.holdReview !== true) return false;
    if (this.now() < settings.until) return true;
    const { exam } = await this.paper(classId);
    for (const { seat, begunAt, extraMinutes } of (await this.store.candidates(classId)).values()) {
      const hasTime =
        begunAt !== null && this.now() <= endOf({ begunAt, extraMinutes }, exam, settings) + GRACE_MS;
      if (hasTime && !hasFinished(await this.store.acts(seat))) return true;
    }
    return false;
  }

  /** Returns everything that a candidate needs to resume the exam in any browser. */
  async seat(seat: SeatOfExam): Promise<HeldSeat<CompiledLevel>> {
    const [candidate, settings, { exam }] = await Promise.all([
      this.candidate(seat.id),
      this.settings(seat.classId),
      this.paper(seat.classId),
    ]);
    const { title, from, until } = settings;
    const acts = await this.store.acts(seat.id);
    const runs = await this.store.runs(seat.id);
    return {
      facts: { title, name: seat.name, exam, from, until },
      now: this.standing(candidate, settings, exam, { acts, arrivals: runs }),
      paper: candidate.begunAt === null ? null : await this.sentPaper(seat.classId, candidate),
      acts: acts.map(({ at, act }) => ({ at, act })),
      rooms: Object.fromEntries(runs.map(({ room, run }): [string, RoomRun] => [room, run])),
    };
  }

  /** Starts a candidate's exam if the session is open. */
  async begin(seat: SeatOfExam): Promise<HeldSeat<CompiledLevel>> {
    const { from, until } = await this.settings(seat.classId);
    const now = this.now();
    const { begunAt } = await this.candidate(seat.id);
    if (begunAt === null && now < from) throw new Refusal(409, 'examNotOpen');
    if (begunAt === null && now >= until) throw new Refusal(409, 'examClosed');
    await this.store.begin(seat.id, now);
    return this.seat(seat);
  }

  /**
   * Stores a progress update. Late submissions are also stored, but count only if the instructor accepts
   * them.
   */
  async take(seat: SeatOfExam, news: HeldNews): Promise<HeldNow> {
    const [candidate, settings, { exam, simVersion }] = await Promise.all([
      this.candidate(seat.id),
      this.settings(seat.classId),
      this.paper(seat.classId),
    ]);
    if (candidate.begunAt === null) throw new Refusal(409, 'examNotOpen');
    const before = await this.arrived(seat.id);
    const { acts } = before;
    const { isOver: isLate } = this.standing(candidate, settings, exam, before);
    const newer = news.from > acts.length ? [] : news.acts.slice(acts.length - news.from);
    const open = await this.openRooms(seat.classId, candidate, acts);
    // A reloaded page resends its runs. One that has not changed is not a late submission.
    const stored = isLate && Object.keys(news.rooms).length > 0 ? await this.store.runs(seat.id) : [];
    const isNew = (room: string, { hash }: RoomRun) =>
      !stored.some((one) => one.room === room && one.run.hash === hash);
    await this.store.add(
      { classId: seat.classId, seat: seat.id },
      {
        from: acts.length,
        acts: newer,
        rooms: Object.fromEntries(
          Object.entries(news.rooms)
            .filter(([room, run]) => open.includes(room) && isNew(room, run))
            .map(([room, run]) => [room, { simVersion, ...run }]),
        ),
      },
      { arrived: this.now(), isLate },
    );
    return this.standing(candidate, settings, exam, await this.arrived(seat.id));
  }

  async arrived(seat: string): Promise<Arrived> {
    const [acts, arrivals] = await Promise.all([this.store.acts(seat), this.store.runArrivals(seat)]);
    return { acts, arrivals };
  }

  /**
   * Returns the labs that still accept runs. A lab's final run arrives in the same update as the action that
   * ends it.
   */
  private async openRooms(
    classId: string,
    { seed }: CandidateRecord,
    acts: readonly TimedAct[],
  ): Promise<readonly string[]> {
    const { exam, stock } = await this.paper(classId);
    const { finishedAt, tasks } = afterActs(beginSitting(exam, stock, seed), acts);
    if (finishedAt !== null) return [];
    return tasks.flatMap((task) => (task.kind === 'room' && task.endedAt === null ? [task.id] : []));
  }

  /** Computes a candidate's deadline, whether their exam has ended, and how many submissions were late. */
  standing(
    { begunAt, extraMinutes, countsLate }: CandidateRecord,
    settings: NewHeldExam,
    exam: FullPaper['exam'],
    { acts, arrivals }: Arrived,
  ): HeldNow {
    const clock = this.now();
    const endsAt = begunAt === null ? null : endOf({ begunAt, extraMinutes }, exam, settings);
    const isOver =
      endsAt === null
        ? clock >= settings.until + extraMinutes * 60_000
        : hasFinished(acts) || clock > endsAt + GRACE_MS;
    const given = [...acts.filter(({ act }) => act.act === 'answer'), ...arrivals];
    const late = endsAt === null ? 0 : given.length - countedInTime(given, endsAt, countsLate).length;
    return { clock, extraMinutes, begunAt, endsAt, isOver, kept: acts.length, late };
  }

  /** Returns a candidate's tasks, without any data that could reveal the answers. */
  async sentPaper(
    classId: string,
    { seed, salt }: Pick<CandidateRecord, 'seed' | 'salt'>,
  ): Promise<Paper<CompiledLevel>> {
    const { exam, stock, levels } = await this.paper(classId);
    const drawn = beginSitting(exam, stock, seed);
    const sentId = (index: number) => `q${index + 1}`;
    return {
      // Hide the seed, because it would reveal the original order of the options.
      sitting: {
        ...drawn,
        seed: 0,
        tasks: drawn.tasks.map((task, index) =>
          task.kind === 'item' ? { ...task, id: sentId(index) } : task,
        ),
      },
      items: drawn.tasks.flatMap(({ id }, index) => {
        const item = stock.items.find((one) => one.id === id);
        return item === undefined ? [] : [asAsked(item, sentId(index), salt)];
      }),
      levels: drawn.tasks.flatMap(({ id }) => (levels[id] === undefined ? [] : [withoutHelp(levels[id])])),
      minutes: Object.fromEntries(stock.rooms.map(({ level, minutes }) => [level, minutes])),
    };
  }
}

/** Whether the candidate has submitted the exam. */
const hasFinished = (acts: readonly TimedAct[]): boolean => acts.some(({ act }) => act.act === 'finish');
