import { randomInt } from 'node:crypto';
import type { Selectable } from 'kysely';
import {
  adjustActivity,
  hasOwnDesigns,
  isPlaceholderName,
  MAX_DISPLAY_NAME_LENGTH,
  placeholderName,
  type TraineeDetails,
  toNameKey,
  withNameNumber,
} from '#classroom';
import { isWorking } from '#exam';
import { startSession } from '../admission/seat-sessions.ts';
import {
  type Activity,
  type Course,
  type ExamSession,
  isExamSession,
  type SeatIn,
} from '../classes/class-kinds.ts';
import { createEnrollment, type HostedExamService } from '../exam/hosted-exam-service.ts';
import { getSittingLimit, listSittings, type Sitting } from '../exam/sittings.ts';
import { HttpError } from '../http/requests.ts';
import { derivePassword, hashToken, newId, SEED_UPPER_BOUND } from '../secrets.ts';
import { type ClassStore, type Enrollment, type SeatLinks, toNameColumns } from '../store/class-store.ts';
import { inBatches } from '../store/database.ts';
import { insertForSeat } from '../store/insert-for-seat.ts';
import type { Tables } from '../store/tables.ts';
import { placeInTeams } from '../team/form-teams.ts';
import { findMember, listTeams } from '../team/team-store.ts';
import type { VerifierProcess } from '../verifier/verifier-process.ts';
import { listActivitySeats } from './activity-seats.ts';
import type { AdjustmentStore } from './adjustment-store.ts';
import { enrollInAssessment } from './assign-form.ts';
import { describeActivity } from './course-record.ts';
import { buildTraineeYear } from './own-year.ts';
import { changeTraineeDetails, readTraineeDetails } from './trainee-details.ts';

/** The join time of a trainee who is on the roster but has not joined yet. */
const NOT_JOINED = 0;

export interface Trainee {
  readonly id: string;
  readonly name: string;
  readonly hasJoined: boolean;
  /** The personal code. It opens a seat only in a course that is joined by PIN. */
  readonly code: string;
}

type TraineeRow = Pick<Selectable<Tables['seats']>, 'id' | 'name' | 'joined' | 'code_salt'>;

/** Numbers the second and later trainees with the same name. */
export const numberName = (name: string, number: number): string =>
  number === 1 ? name.slice(0, MAX_DISPLAY_NAME_LENGTH) : withNameNumber(name, number);

const deriveSeatId = (activityId: string, traineeId: string): string =>
  hashToken(`${activityId} ${traineeId}`);

interface RosterServices {
  readonly store: ClassStore;
  readonly exams: HostedExamService;
  readonly adjustments: AdjustmentStore;
  readonly yearProcess: VerifierProcess;
}

/** Manages the trainees of courses, their credentials and their seats in activities. */
export class CourseRoster {
  private readonly store: ClassStore;
  private readonly exams: HostedExamService;
  private readonly adjustments: AdjustmentStore;
  private readonly yearProcess: VerifierProcess;
  private readonly secret: string;

  constructor({ store, exams, adjustments, yearProcess }: RosterServices, secret: string) {
    this.store = store;
    this.exams = exams;
    this.adjustments = adjustments;
    this.yearProcess = yearProcess;
    this.secret = secret;
  }

  /** Returns the part of a seat's token that never changes. It opens the seat only together with a session. */
  keyOf(seatId: string): string {
    return hashToken(`token ${this.secret} ${seatId}`);
  }

  async list(classId: string): Promise<readonly Trainee[]> {
    const rows = await this.selectTrainees()
      .where('class', '=', classId)
      .orderBy('joined')
      .orderBy('id')
      .execute();
    return rows.map((row) => this.toTrainee(row));
  }

  async get(traineeId: string): Promise<Trainee> {
    const row = await this.selectTrainees().where('id', '=', traineeId).executeTakeFirst();
    if (row === undefined) throw new HttpError(404, 'noSeat');
    return this.toTrainee(row);
  }

  async find(classId: string, name: string): Promise<Trainee | null> {
    const rows = await this.selectTrainees().where('class', '=', classId).execute();
    const row = rows.find((one) => toNameKey(one.name) === toNameKey(name));
    return row === undefined ? null : this.toTrainee(row);
  }

  private selectTrainees() {
    return this.store.db.selectFrom('seats').select(['id', 'name', 'joined', 'code_salt']);
  }

  private toTrainee({ id, name, joined, code_salt: salt }: TraineeRow): Trainee {
    return {
      id,
      name,
      hasJoined: joined !== NOT_JOINED,
      code: derivePassword(`code ${this.secret} ${id}${salt}`),
    };
  }

  /** Adds a trainee and returns their ID. Returns null if the name is taken. */
  async enroll(courseId: string, name: string): Promise<string | null> {
    const id = newId();
    return (await this.addSeat({ id, classId: courseId, name })) ? id : null;
  }

  /** Adds trainees who have not joined yet. Names that are already in the course are skipped. */
  async add(courseId: string, names: readonly string[]): Promise<void> {
    const known = new Set((await this.list(courseId)).map(({ name }) => toNameKey(name)));
    const rows = names
      .filter((name) => !known.has(toNameKey(name)))
      .map((name) => {
        const id = newId();
        const token = hashToken(this.keyOf(id));
        return { id, class: courseId, ...toNameColumns(name), token, seed: 0, joined: NOT_JOINED };
      });
    await this.store.db.transaction().execute(async (db) => {
      for (const batch of inBatches(rows))
        await db
          .insertInto('seats')
          .values(batch)
          .onConflict((conflict) => conflict.doNothing())
          .execute();
    });
  }

  /** Changes student IDs and email addresses. Unknown names are ignored. */
  async changeDetails(
    courseId: string,
    entries: readonly (TraineeDetails & { readonly name: string })[],
  ): Promise<void> {
    const byName = new Map(entries.map((entry) => [toNameKey(entry.name), entry]));
    const changes = (await this.list(courseId)).flatMap(({ id, name }) => {
      const change = byName.get(toNameKey(name));
      return change === undefined ? [] : [[id, change] as const];
    });
    await changeTraineeDetails(this.store.db, courseId, new Map(changes));
  }

  /** Starts a browser's session, and marks a trainee from the roster as joined. */
  async signIn(traineeId: string, sessionHash: string): Promise<void> {
    const { db } = this.store;
    await startSession(db, traineeId, sessionHash);
    await db
      .updateTable('seats')
      .set({ joined: Date.now() })
      .where('id', '=', traineeId)
      .where('joined', '=', NOT_JOINED)
      .execute();
  }

  /**
   * Returns the session with which an LMS learner opens a seat. All their launches share it until the instructor
   * signs them out.
   */
  async openLmsSession(seatId: string): Promise<string> {
    const [link] = await listActivitySeats(this.store.db, 'seat', seatId);
    const trainee = link && (await this.selectTrainees().where('id', '=', link.trainee).executeTakeFirst());
    if (trainee === undefined) return '';
    const session = trainee.code_salt && hashToken(`session ${this.secret} ${trainee.code_salt}`);
    await startSession(this.store.db, trainee.id, hashToken(session));
    return session;
  }

  /**
   * Renames a trainee in the course and its activities. An unused roster entry with the name is replaced.
   * Returns false if another trainee has joined with the name or has an adjustment, such as a grade.
   */
  async rename({ id, classId }: SeatIn<Course>, name: string): Promise<boolean> {
    const key = toNameKey(name);
    const other = (await this.list(classId)).find((one) => one.id !== id && toNameKey(one.name) === key);
    if (other !== undefined && (other.hasJoined || (await this.adjustments.exist(other.id)))) return false;
    const { db } = this.store;
    const inherited = other && (await readTraineeDetails(db, classId)).get(other.id);
    if (inherited !== undefined) await changeTraineeDetails(db, classId, new Map([[id, inherited]]));
    if (other !== undefined) await this.store.removeSeat(other.id);
    const linked = db.selectFrom('activity_seats').select('seat').where('trainee', '=', id);
    const { called } = toNameColumns(name);
    await db
      .updateTable('seats')
      // A retake keeps its ID as its key, because the trainee's first seat has the same name.
      .set((eb) => ({
        name,
        called: eb.case().when('called', '=', eb.ref('id')).then(eb.ref('id')).else(called).end(),
      }))
      .where((eb) => eb('id', '=', id).or('id', 'in', linked))
      .execute();
    return true;
  }

  /**
   * Returns the PIN and key of a trainee's seat in an activity, and creates the seat if the activity is open.
   * A trainee can return to a closed activity to review their work.
   *
   * @param attempt selects a sitting of a quiz or exam other than the latest one, or starts the next one
   */
  async enter(
    trainee: SeatIn<Course>,
    activityId: string,
    attempt?: number,
  ): Promise<{ readonly pin: string; readonly key: string }> {
    const activity = await this.store.activityById(activityId);
    if (activity?.parent?.courseId !== trainee.classId) throw new HttpError(404, 'noClass');
    const sittings = await listSittings(this.store.db, activityId, trainee.id);
    const number = attempt ?? Math.max(1, sittings.length);
    const latest = sittings.at(-1);
    if (latest !== undefined && number !== sittings.length) {
      const { now } = await this.exams.getProgress({ id: latest.seat, classId: activityId });
      if (isWorking({ now })) throw new HttpError(409, 'examInProgress');
    }
    const id = sittings[number - 1]?.seat ?? (await this.getOrAddSeat(trainee, activity, sittings, number));
    const size = activity.kind === 'lab' ? activity.teamSize : undefined;
    if (size !== undefined && (await findMember(this.store.db, id)) === undefined)
      await placeInTeams(this.store.db, trainee.class, activityId, size, [id]);
    return { pin: activity.pin, key: this.keyOf(id) };
  }

  /** Returns the ID of a trainee's seat in a lab, and creates the seat if necessary. It assigns no team. */
  reserveLabSeat(trainee: SeatIn<Course>, lab: Activity): Promise<string> {
    return this.getOrAddSeat(trainee, lab, [], 1);
  }

  /** Divides the trainees who have joined a course into teams, if the activity is a team lab that has none yet. */
  async formTeams(course: Course, activity: Activity): Promise<void> {
    if (activity.kind !== 'lab' || activity.teamSize === undefined) return;
    if ((await listTeams(this.store.db, activity.id)).size > 0) return;
    const seats: string[] = [];
    for (const { id: trainee, name, hasJoined } of await this.list(course.id)) {
      if (!hasJoined || (await this.adjustments.current(trainee, activity.id))?.isExcused) continue;
      const id = deriveSeatId(activity.id, trainee);
      if (await this.addSeat({ id, classId: activity.id, name }, { trainee })) seats.push(id);
    }
    await placeInTeams(this.store.db, course, activity.id, activity.teamSize, seats);
  }

  private async getOrAddSeat(
    trainee: SeatIn<Course>,
    activity: Activity,
    sittings: readonly Sitting[],
    attempt: number,
  ): Promise<string> {
    // A seat that was loaded from an archive does not have the derived ID.
    const links = await listActivitySeats(this.store.db, 'trainee', trainee.id);
    const linkedId = links.find(({ classId }) => classId === activity.id)?.seat;
    const firstId = linkedId ?? deriveSeatId(activity.id, trainee.id);
    const previous = sittings.at(-1);
    const id = previous === undefined ? firstId : hashToken(`retake ${previous.seat}`);
    if (attempt !== sittings.length + 1 || previous?.begunAt === null) throw new HttpError(409, 'noAttempt');
    if ((await this.store.seatBy('id', id)) !== null) return id;
    const adjustment = await this.adjustments.current(trainee.id, activity.id);
    if (attempt > getSittingLimit(adjustment)) throw new HttpError(409, 'noAttempt');
    const now = this.exams.now();
    const { state } = adjustActivity(describeActivity(activity, trainee.class), adjustment, now);
    const isRetake = previous !== undefined;
    // The instructor's exception for a trainee outranks the lock that a released review sets.
    const isInvited = isRetake || (adjustment?.extendedUntil ?? now) > now;
    if (state === 'closed' || (activity.isLocked && !isInvited)) throw new HttpError(403, 'labClosed');
    const enrollment = isExamSession(activity) ? await this.createEnrollment(trainee, activity) : undefined;
    const level =
      activity.kind === 'lab' && hasOwnDesigns(activity)
        ? await buildTraineeYear(this.store, this.yearProcess, trainee, activity)
        : undefined;
    const seat = { id, classId: activity.id, name: trainee.name };
    if (!(await this.addSeat(seat, { trainee: trainee.id, enrollment, level, isRetake })))
      throw new HttpError(409, 'nameTaken');
    return id;
  }

  private async createEnrollment(trainee: SeatIn<Course>, session: ExamSession): Promise<Enrollment> {
    if (session.kind !== 'quiz' || session.assessment === undefined) return createEnrollment();
    const joined = (await this.list(trainee.classId)).filter(({ hasJoined }) => hasJoined);
    const position = joined.findIndex(({ id }) => id === trainee.id);
    return enrollInAssessment(this.store, trainee, session.assessment, position);
  }

  /** Whether a trainee has started a quiz or exam and is still working on it. */
  async isTakingExam(traineeId: string): Promise<boolean> {
    const { exams } = this;
    for (const { seat, classId } of await listActivitySeats(this.store.db, 'trainee', traineeId)) {
      if ((await exams.store.candidate(seat))?.begunAt == null) continue;
      if (!(await exams.getProgress({ id: seat, classId })).now.isOver) return true;
    }
    return false;
  }

  /** Adds an LMS learner to a course if necessary, and links their seat in an activity. */
  async linkLmsSeat(course: Course, learner: string, seat: Pick<SeatIn, 'id' | 'name'>): Promise<void> {
    const id = hashToken(JSON.stringify([course.id, learner]));
    for (let number = 1; (await this.store.seatBy('id', id)) === null; number++) {
      const name = isPlaceholderName(seat.name)
        ? placeholderName((await this.list(course.id)).length + number)
        : numberName(seat.name, number);
      await this.addSeat({ id, classId: course.id, name });
      if ((await this.store.classBy('id', course.id)) === null) throw new HttpError(404, 'noClass');
    }
    await insertForSeat(this.store.db, 'activity_seats', seat.id, { trainee: id });
    // A browser that already has this seat open needs a session from now on.
    await this.openLmsSession(seat.id);
  }

  /** Gives an anonymous LMS learner's gradebook row the name that they chose in an activity. */
  async adoptLmsName(seatId: string, name: string): Promise<void> {
    const [link] = await listActivitySeats(this.store.db, 'seat', seatId);
    const trainee = link === undefined ? null : await this.store.seatBy('id', link.trainee);
    if (trainee === null || !isPlaceholderName(trainee.name)) return;
    const candidates = (await this.list(trainee.classId)).length;
    for (let number = 1; number <= candidates; number++)
      if (await this.store.renameSeat(trainee, numberName(name, number))) return;
  }

  private addSeat(seat: Pick<SeatIn, 'id' | 'classId' | 'name'>, links: SeatLinks = {}): Promise<boolean> {
    const tokenHash = hashToken(this.keyOf(seat.id));
    return this.store.addSeat({ ...seat, seed: randomInt(SEED_UPPER_BOUND) }, tokenHash, Date.now(), links);
  }
}
