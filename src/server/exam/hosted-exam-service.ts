import { randomInt } from 'node:crypto';
import type { Seat } from '#classroom';
import {
  applyExamActions,
  applyExtensions,
  type CandidateExamStatus,
  changeExamSchedule,
  createExamAttempt,
  type ExamPaper,
  type ExamProgressUpdate,
  filterAcceptedSubmissions,
  GRACE_MS,
  getCandidateDeadline,
  type LabRun,
  type LiveSessionDetails,
  maskQuestion,
  type OpenExamResponse,
  type ReceivedExamAction,
  type StoredExamSettings,
  type TimedExamAction,
} from '#exam';
import { DAY_MS } from '#kernel';
import type { CompiledLevel } from '#levels';
import type { ExamSession, SeatIn } from '../classes/class-kinds.ts';
import { HttpError } from '../http/requests.ts';
import type { Enrollment } from '../store/class-store.ts';
import { type ExamSessionContent, listKeyedTasks, stripSolutionAndHints } from './exam-content.ts';
import type { CandidateRecord, ExamStore, LabRunReceipt } from './exam-store.ts';

/** Seeds are unsigned 32-bit numbers. */
const SEED_RANGE = 2 ** 32;
/** How long an exam session's content stays in memory after its last use. */
const CACHE_IDLE_MS = 5 * 60_000;
/** The number of announcements that are kept. Every sync response contains all of them. */
const MAX_ANNOUNCEMENTS = 20;

/** Returns when the results of a session that closes at `until` expire. */
export const getRetentionEnd = (until: number, keptDays: number): number => until + keptDays * DAY_MS;

/** Enrolls a candidate. Candidates who share a seed get the same tasks. */
export const createEnrollment = (seed = randomInt(SEED_RANGE)): Enrollment => ({
  seed,
  salt: randomInt(SEED_RANGE),
});

export function getLiveSessionDetails(settings: StoredExamSettings): LiveSessionDetails {
  const { until, sharedExtraMinutes = 0, announcements = [], center = '' } = settings;
  return { until, sharedExtraMinutes, announcements, center };
}

/** The actions and lab runs that have been received from a candidate. */
interface Submissions {
  readonly acts: readonly ReceivedExamAction[];
  readonly arrivals: readonly LabRunReceipt[];
}

export type ExamSeat = Pick<Seat, 'id' | 'classId' | 'name'>;

/** Runs hosted exams: tracks each candidate's time, serves their tasks and records their submissions. */
export class HostedExamService {
  readonly store: ExamStore;
  readonly now: () => number;
  private readonly contentCache = new Map<
    string,
    { readonly content: Promise<ExamSessionContent>; readonly usedAt: number }
  >();
  /** These are small, and spare loading the content of every running paper. */
  private readonly keyedTasks = new Map<string, ReadonlySet<string>>();

  /** @param now returns the authoritative wall-clock time in ms */
  constructor(store: ExamStore, now: () => number) {
    this.store = store;
    this.now = now;
  }

  getContent(classId: string): Promise<ExamSessionContent> {
    const usedAt = Date.now();
    const content = this.contentCache.get(classId)?.content ?? this.readContent(classId);
    // Reinserting keeps the entries in the order of their last use.
    this.contentCache.delete(classId);
    this.contentCache.set(classId, { content, usedAt });
    for (const [id, entry] of this.contentCache) {
      if (usedAt - entry.usedAt < CACHE_IDLE_MS) break;
      this.contentCache.delete(id);
    }
    return content;
  }

  /** See `listKeyedTasks`. */
  async getKeyedTasks(classId: string): Promise<ReadonlySet<string>> {
    const tasks = this.keyedTasks.get(classId) ?? listKeyedTasks(await this.getContent(classId));
    this.keyedTasks.set(classId, tasks);
    return tasks;
  }

  private readContent(classId: string): Promise<ExamSessionContent> {
    const content = this.store.paper(classId);
    content.catch(() => this.contentCache.delete(classId));
    return content;
  }

  async settings(classId: string): Promise<StoredExamSettings> {
    const found = await this.store.settings(classId);
    if (found === null) throw new HttpError(404, 'noClass');
    return found;
  }

  /**
   * Changes a session's closing time. A time that is not in the future closes the session now, which ends
   * every exam in progress except for individual extra time. A later time reopens the session for candidates
   * who have not started. Exams that have ended stay ended, and their signed results remain valid.
   */
  async setClosingTime(classId: string, until: number): Promise<void> {
    const { keptDays } = await this.settings(classId);
    if (until > this.now()) await this.store.extendRetention(classId, getRetentionEnd(until, keptDays));
    await this.store.changeSettings(classId, (settings) =>
      changeExamSchedule(settings, { until }, this.now()),
    );
  }

  /** Sets the extra time for everyone whose exam has not ended, including candidates who join later. */
  setSharedExtraTime(classId: string, sharedExtraMinutes: number): Promise<void> {
    return this.store.changeSettings(classId, (settings) =>
      changeExamSchedule(settings, { sharedExtraMinutes }, this.now()),
    );
  }

  announce(classId: string, text: string): Promise<void> {
    return this.store.changeSettings(classId, ({ announcements = [], ...settings }) => {
      const added = { id: (announcements.at(-1)?.id ?? 0) + 1, at: this.now(), text };
      return { ...settings, announcements: [...announcements, added].slice(-MAX_ANNOUNCEMENTS) };
    });
  }

  /** Loads everything that determines a candidate's progress. `settings` includes their extension. */
  async getProgress({ id, classId }: Pick<Seat, 'id' | 'classId'>) {
    const [candidate, shared, extensions, content, submissions] = await Promise.all([
      this.candidate(id),
      this.settings(classId),
      this.store.extensions('seat', id),
      this.getContent(classId),
      this.getSubmissions(id),
    ]);
    const settings = applyExtensions(shared, extensions.get(id) ?? []);
    const now = this.getStatus(candidate, settings, content.exam, submissions);
    return { candidate, settings, content, submissions, now };
  }

  async candidate(seat: string): Promise<CandidateRecord> {
    const found = await this.store.candidate(seat);
    if (found === null) throw new HttpError(404, 'noSeat');
    return found;
  }

  /** Whether any candidate has started the exam and can still change their answers. */
  async isAnyoneWorking(classId: string): Promise<boolean> {
    const [settings, { exam }, candidates, extensions] = await Promise.all([
      this.settings(classId),
      this.getContent(classId),
      this.store.candidates(classId),
      this.store.extensions('class', classId),
    ]);
    for (const { seat, begunAt, extraMinutes } of candidates.values()) {
      if (begunAt === null) continue;
      const schedule = applyExtensions(settings, extensions.get(seat) ?? []);
      const hasTime =
        this.now() <= getCandidateDeadline({ begunAt, extraMinutes }, exam, schedule) + GRACE_MS;
      if (hasTime && !hasFinished(await this.store.actions(seat))) return true;
    }
    return false;
  }

  /** Returns everything that a candidate needs to resume the exam in any browser. */
  async seat(seat: SeatIn<ExamSession>): Promise<OpenExamResponse<CompiledLevel>> {
    const { candidate, settings, content, submissions, now } = await this.getProgress(seat);
    const { title, from, until } = settings;
    const { parent } = seat.class;
    const runs = await this.store.runs(seat.id);
    return {
      facts: {
        title,
        name: seat.name,
        exam: content.exam,
        from,
        until,
        ...(parent && { coursePin: parent.coursePin, seatSeed: seat.seed }),
      },
      now: { ...now, session: getLiveSessionDetails(settings) },
      paper: candidate.begunAt === null ? null : await this.getCandidatePaper(seat.classId, candidate),
      acts: submissions.acts.map(({ at, act }) => ({ at, act })),
      rooms: Object.fromEntries(runs.map(({ room, run }): [string, LabRun] => [room, run])),
    };
  }

  /** Starts a candidate's exam if the session is open. `beforeStart` runs before they can see the paper. */
  async begin(
    seat: SeatIn<ExamSession>,
    beforeStart: () => Promise<void>,
  ): Promise<OpenExamResponse<CompiledLevel>> {
    const { candidate, settings } = await this.getProgress(seat);
    const [{ begunAt }, { from, until }] = [candidate, settings];
    const now = this.now();
    if (begunAt === null && now < from) throw new HttpError(409, 'examNotOpen');
    if (begunAt === null && now >= until) throw new HttpError(409, 'examClosed');
    if (begunAt === null) await beforeStart();
    await this.store.begin(seat.id, now);
    return this.seat(seat);
  }

  /**
   * Stores a progress update. Late submissions are also stored, but count only if the instructor accepts
   * them.
   *
   * @param arrivedAt when the update reached the server, however long it has waited since
   */
  async receiveUpdate(
    seat: ExamSeat,
    update: ExamProgressUpdate,
    arrivedAt: number,
  ): Promise<CandidateExamStatus> {
    const { candidate, settings, content, submissions } = await this.getProgress(seat);
    if (candidate.begunAt === null) throw new HttpError(409, 'examNotOpen');
    const { exam, simVersion } = content;
    const { acts } = submissions;
    const arrived = Math.max(arrivedAt, candidate.begunAt);
    const { isOver: isLate, late } = this.getStatus(candidate, settings, exam, submissions, arrived);
    const newer = update.from > acts.length ? [] : update.acts.slice(acts.length - update.from);
    const open = await this.listOpenLabs(seat.classId, candidate, acts);
    // A reloaded page resends its runs. One that has not changed is not a late submission.
    const stored = isLate && Object.keys(update.rooms).length > 0 ? await this.store.runs(seat.id) : [];
    const isNew = (room: string, { hash }: LabRun) =>
      !stored.some((one) => one.room === room && one.run.hash === hash);
    await this.store.addUpdate(
      { classId: seat.classId, seat: seat.id },
      {
        from: acts.length,
        acts: newer,
        rooms: Object.fromEntries(
          Object.entries(update.rooms)
            .filter(([room, run]) => open.includes(room) && isNew(room, run))
            .map(([room, run]) => [room, { simVersion, ...run }]),
        ),
      },
      { arrived, isLate },
    );
    const status = this.getStatus(candidate, settings, exam, await this.getSubmissions(seat.id));
    if (status.late > late) await this.store.setLateWork(seat.id, 'waiting');
    return { ...status, session: getLiveSessionDetails(settings) };
  }

  private async getSubmissions(seat: string): Promise<Submissions> {
    const [acts, arrivals] = await Promise.all([this.store.actions(seat), this.store.runArrivals(seat)]);
    return { acts, arrivals };
  }

  /**
   * Returns the labs that still accept runs. A lab's final run arrives in the same update as the action that
   * ends it.
   */
  private async listOpenLabs(
    classId: string,
    { seed }: CandidateRecord,
    acts: readonly TimedExamAction[],
  ): Promise<readonly string[]> {
    const { exam, stock } = await this.getContent(classId);
    const { finishedAt, tasks } = applyExamActions(createExamAttempt(exam, stock, seed), acts);
    if (finishedAt !== null) return [];
    return tasks.flatMap((task) => (task.kind === 'room' && task.endedAt === null ? [task.id] : []));
  }

  /** Computes a candidate's deadline, whether their exam has ended, and how many submissions were late. */
  private getStatus(
    { begunAt, extraMinutes, countsLate }: CandidateRecord,
    settings: StoredExamSettings,
    exam: ExamSessionContent['exam'],
    { acts, arrivals }: Submissions,
    clock = this.now(),
  ): CandidateExamStatus {
    const endsAt = begunAt === null ? null : getCandidateDeadline({ begunAt, extraMinutes }, exam, settings);
    const isOver =
      endsAt === null
        ? clock >= settings.until + extraMinutes * 60_000
        : hasFinished(acts) || clock > endsAt + GRACE_MS;
    const submitted = [...acts.filter(({ act }) => act.act === 'answer'), ...arrivals];
    const late =
      endsAt === null
        ? 0
        : submitted.length - filterAcceptedSubmissions(submitted, endsAt, countsLate).length;
    return { clock, extraMinutes, begunAt, endsAt, isOver, kept: acts.length, late };
  }

  /** Returns a candidate's tasks, without any data that could reveal the answers. */
  async getCandidatePaper(
    classId: string,
    { seed, salt }: Pick<CandidateRecord, 'seed' | 'salt'>,
  ): Promise<ExamPaper<CompiledLevel>> {
    const { exam, stock, levels } = await this.getContent(classId);
    const drawn = createExamAttempt(exam, stock, seed);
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
        return item === undefined ? [] : [maskQuestion(item, sentId(index), salt)];
      }),
      levels: drawn.tasks.flatMap(({ id }) =>
        levels[id] === undefined ? [] : [stripSolutionAndHints(levels[id])],
      ),
      minutes: Object.fromEntries(stock.rooms.map(({ level, minutes }) => [level, minutes])),
    };
  }
}

/** Whether the candidate has submitted the exam. */
export const hasFinished = (acts: readonly TimedExamAction[]): boolean =>
  acts.some(({ act }) => act.act === 'finish');
