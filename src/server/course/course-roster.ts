import { randomInt } from 'node:crypto';
import {
  type ClassRecord,
  isPlaceholderName,
  MAX_DISPLAY_NAME_LENGTH,
  placeholderName,
  type Seat,
  toNameKey,
} from '#classroom';
import type { HostedExamService } from '../exam/hosted-exam-service.ts';
import { HttpError } from '../requests.ts';
import { derivePassword, hashToken, newId, SEED_UPPER_BOUND } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import { buildInserts, type Statement } from '../store/sql.ts';
import { buildActivitySeatInsert, listActivitySeats } from './activity-seats.ts';
import { isClosed } from './course-record.ts';

/** The join time of a trainee who is on the roster but has not joined yet. */
const NOT_JOINED = 0;

export interface Trainee {
  readonly id: string;
  readonly name: string;
  readonly hasJoined: boolean;
}

/** Tells the second and later trainees with the same name apart. */
function numberName(name: string, number: number): string {
  const suffix = number === 1 ? '' : ` ${number}`;
  return name.slice(0, MAX_DISPLAY_NAME_LENGTH - suffix.length) + suffix;
}

/** Manages the trainees of courses, their credentials and their seats in activities. */
export class CourseRoster {
  private readonly store: ClassStore;
  private readonly exams: HostedExamService;
  private readonly secret: string;

  constructor(store: ClassStore, exams: HostedExamService, secret: string) {
    this.store = store;
    this.exams = exams;
    this.secret = secret;
  }

  /** Returns a seat's token. It never changes, so all of a trainee's computers keep their access. */
  tokenOf(seatId: string): string {
    return hashToken(`token ${this.secret} ${seatId}`);
  }

  personalCodeOf(traineeId: string): string {
    return derivePassword(`code ${this.secret} ${traineeId}`);
  }

  async list(courseId: string): Promise<readonly Trainee[]> {
    const query = 'select id, name, joined from seats where class = $1 order by joined, id';
    return (await this.store.database.all(query, courseId)).map((row) => ({
      id: String(row['id']),
      name: String(row['name']),
      hasJoined: Number(row['joined']) !== NOT_JOINED,
    }));
  }

  /** Adds a trainee and returns their token. Returns null if the name is taken. */
  async enroll(courseId: string, name: string): Promise<string | null> {
    const id = newId();
    return (await this.addSeat({ id, classId: courseId, name })) ? this.tokenOf(id) : null;
  }

  /** Adds trainees who have not joined yet. Names that are already in the course are skipped. */
  async add(courseId: string, names: readonly string[]): Promise<void> {
    const known = new Set((await this.list(courseId)).map(({ name }) => toNameKey(name)));
    const rows = names
      .filter((name) => !known.has(toNameKey(name)))
      .map((name) => {
        const id = newId();
        return [id, courseId, name, name.toLowerCase(), hashToken(this.tokenOf(id)), 0, NOT_JOINED];
      });
    const columns = ['id', 'class', 'name', 'called', 'token', 'seed', 'joined'];
    await this.store.database.transaction(buildInserts('seats', columns, rows, 'on conflict do nothing'));
  }

  /** Marks a trainee from the roster as joined. Returns false if someone has already joined as them. */
  async claim(traineeId: string): Promise<boolean> {
    const update = 'update seats set joined = $2 where id = $1 and joined = $3 returning id';
    return (await this.store.database.all(update, traineeId, Date.now(), NOT_JOINED)).length === 1;
  }

  async findTraineeId(courseId: string, name: string): Promise<string | null> {
    const key = toNameKey(name);
    return (await this.list(courseId)).find((trainee) => toNameKey(trainee.name) === key)?.id ?? null;
  }

  /**
   * Renames a trainee in the course and its activities. An unused roster entry with the name is replaced.
   * Returns false if another trainee has joined with the name.
   */
  async rename({ id, classId }: Seat, name: string): Promise<boolean> {
    const key = toNameKey(name);
    const other = (await this.list(classId)).find((one) => one.id !== id && toNameKey(one.name) === key);
    if (other?.hasJoined) return false;
    if (other !== undefined) await this.store.removeSeat(other.id);
    const update = `update seats set name = $2, called = $3
      where id = $1 or id in (select seat from activity_seats where trainee = $1)`;
    await this.store.database.all(update, id, name, name.toLowerCase());
    return true;
  }

  /**
   * Returns the credentials for a trainee's seat in an activity, and creates the seat if the activity is open.
   * A trainee can return to a closed activity to review their work.
   */
  async enter(trainee: Seat, activityId: string): Promise<{ readonly pin: string; readonly token: string }> {
    const activity = await this.store.classBy('id', activityId);
    if (activity?.settings.parent?.courseId !== trainee.classId) throw new HttpError(404, 'noClass');
    const id = hashToken(`${activityId} ${trainee.id}`);
    if ((await this.store.seatBy('id', id)) === null) {
      if (isClosed(activity.settings) || activity.isLocked) throw new HttpError(403, 'labClosed');
      const enrollment = activity.settings.exam && this.exams.enrollment({ id, seed: 0 }, 'own');
      const related = [buildActivitySeatInsert(id, trainee.id), ...(enrollment ? [enrollment] : [])];
      if (!(await this.addSeat({ id, classId: activityId, name: trainee.name }, related)))
        throw new HttpError(409, 'nameTaken');
    }
    return { pin: activity.pin, token: this.tokenOf(id) };
  }

  /** Whether a trainee has started a quiz or exam and is still working on it. */
  async isTakingExam(traineeId: string): Promise<boolean> {
    const { exams } = this;
    for (const { seat, classId } of await listActivitySeats(this.store.database, 'trainee', traineeId)) {
      if ((await exams.store.candidate(seat))?.begunAt == null) continue;
      if (!(await exams.getProgress({ id: seat, classId })).now.isOver) return true;
    }
    return false;
  }

  /** Adds an LMS learner to a course if necessary, and links their seat in an activity. */
  async linkLmsSeat(course: ClassRecord, learner: string, seat: Pick<Seat, 'id' | 'name'>): Promise<void> {
    const id = hashToken(JSON.stringify([course.id, learner]));
    for (let number = 1; (await this.store.seatBy('id', id)) === null; number++) {
      const name = isPlaceholderName(seat.name)
        ? placeholderName((await this.list(course.id)).length + number)
        : numberName(seat.name, number);
      await this.addSeat({ id, classId: course.id, name });
      if ((await this.store.classBy('id', course.id)) === null) throw new HttpError(404, 'noClass');
    }
    await this.store.database.transaction([buildActivitySeatInsert(seat.id, id)]);
  }

  /** Gives an anonymous LMS learner's gradebook row the name that they chose in an activity. */
  async adoptLmsName(seatId: string, name: string): Promise<void> {
    const [link] = await listActivitySeats(this.store.database, 'seat', seatId);
    const trainee = link === undefined ? null : await this.store.seatBy('id', link.trainee);
    if (trainee === null || !isPlaceholderName(trainee.name)) return;
    const candidates = (await this.list(trainee.classId)).length;
    for (let number = 1; number <= candidates; number++)
      if (await this.store.renameSeat(trainee, numberName(name, number))) return;
  }

  private addSeat(
    seat: Pick<Seat, 'id' | 'classId' | 'name'>,
    related: readonly Statement[] = [],
  ): Promise<boolean> {
    const tokenHash = hashToken(this.tokenOf(seat.id));
    return this.store.addSeat({ ...seat, seed: randomInt(SEED_UPPER_BOUND) }, tokenHash, Date.now(), related);
  }
}
