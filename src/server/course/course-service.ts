import { randomInt } from 'node:crypto';
import type { ClassRecord, CourseLab, CourseSettings, LabState, NewCourseRequest, Seat } from '#classroom';
import type { CompiledLevel } from '#levels';
import { addClassWithNewPin, getOrCreateClass } from '../new-class.ts';
import { HttpError } from '../requests.ts';
import { derivePassword, hashToken, newId, SEED_UPPER_BOUND } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import { buildInserts } from '../store/sql.ts';

const DAY_MS = 86_400_000;
/** The join time of a trainee who is on the roster but has not joined yet. */
const NOT_JOINED = 0;

/** A class that represents a course. Its seats are the course's trainees. */
export type Course = ClassRecord & { readonly settings: { readonly course: CourseSettings } };

const isCourse = (record: ClassRecord | null): record is Course => record?.settings.course !== undefined;

/** Returns the ID of a trainee's seat in a lab. The seat exists once the trainee has entered the lab. */
export const labSeatId = (labId: string, traineeId: string): string => hashToken(`${labId} ${traineeId}`);

/** Manages courses, their labs and their trainees' credentials. See ADR 0016. */
export class CourseService {
  private readonly store: ClassStore;
  private readonly secret: string;

  private constructor(store: ClassStore, secret: string) {
    this.store = store;
    this.secret = secret;
  }

  static async open(store: ClassStore): Promise<CourseService> {
    return new CourseService(store, await store.getOrCreateSetting('courseSecret', newId));
  }

  /** Creates a course with one closed lab per level. */
  async create(
    { title, keptDays }: Omit<NewCourseRequest, 'levelIds'>,
    levels: readonly CompiledLevel[],
  ): Promise<ClassRecord> {
    const labs = levels.map((level) => ({ id: newId(), level }));
    const common = { title, seeds: 'own', clock: 'own', keptUntil: Date.now() + keptDays * DAY_MS } as const;
    const course = await addClassWithNewPin(this.store, newId(), {
      ...common,
      levelId: '',
      levelHash: '',
      levelTitles: {},
      course: { labs: labs.map(({ id }) => id), current: null, rule: 'best' },
    });
    const lab = { courseId: course.id, coursePin: course.pin };
    for (const { id, level } of labs) {
      await getOrCreateClass(this.store, id, level, { ...common, levelId: level.id, lab });
      await this.store.setLocked(id, true);
    }
    return course;
  }

  /** Returns a course, or throws a 404 error. */
  async get(id: string): Promise<Course> {
    const found = await this.store.classBy('id', id);
    if (!isCourse(found)) throw new HttpError(404, 'noClass');
    return found;
  }

  async listLabs({ settings: { course } }: Course): Promise<readonly CourseLab[]> {
    const classes = await Promise.all(course.labs.map((id) => this.store.classBy('id', id)));
    return classes
      .filter((lab) => lab !== null)
      .map(({ id, pin, isLocked, settings: { levelId, levelTitles } }) => {
        const openState = id === course.current ? 'current' : 'open';
        return { id, pin, levelId, levelTitles, state: isLocked ? 'closed' : openState };
      });
  }

  async setLabState(course: Course, labId: string, state: LabState): Promise<void> {
    const { labs, current } = course.settings.course;
    if (!labs.includes(labId)) throw new HttpError(404, 'noClass');
    await this.store.setLocked(labId, state === 'closed');
    if (state === 'current') await this.update(course, { current: labId });
    else if (current === labId) await this.update(course, { current: null });
  }

  async update({ id, settings }: Course, change: Partial<CourseSettings>): Promise<void> {
    const updated = { ...settings, course: { ...settings.course, ...change } };
    await this.store.database.all(
      'update classes set settings = $2 where id = $1',
      id,
      JSON.stringify(updated),
    );
  }

  /** Returns a seat's token. It never changes, so all of a trainee's computers keep their access. */
  tokenOf(seatId: string): string {
    return hashToken(`token ${this.secret} ${seatId}`);
  }

  personalCodeOf(traineeId: string): string {
    return derivePassword(`code ${this.secret} ${traineeId}`);
  }

  /** Adds a trainee and returns their token. Returns null if the name is taken. */
  async enroll(courseId: string, name: string): Promise<string | null> {
    const id = newId();
    return (await this.addSeat({ id, classId: courseId, name })) ? this.tokenOf(id) : null;
  }

  /** Adds trainees who have not joined yet. Names that are already in the course are skipped. */
  async addToRoster({ id: courseId }: Course, names: readonly string[]): Promise<void> {
    const rows = names.map((name) => {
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
    const query = 'select id from seats where class = $1 and called = $2';
    const [row] = await this.store.database.all(query, courseId, name.toLowerCase());
    return row === undefined ? null : String(row['id']);
  }

  /** Returns the credentials for a trainee's seat in an open lab, and creates the seat if necessary. */
  async enterLab(trainee: Seat, labId: string): Promise<{ readonly pin: string; readonly token: string }> {
    const lab = await this.store.classBy('id', labId);
    if (lab?.settings.lab?.courseId !== trainee.classId) throw new HttpError(404, 'noClass');
    if (lab.isLocked) throw new HttpError(403, 'labClosed');
    const id = labSeatId(labId, trainee.id);
    await this.addSeat({ id, classId: labId, name: trainee.name });
    return { pin: lab.pin, token: this.tokenOf(id) };
  }

  private addSeat(seat: Pick<Seat, 'id' | 'classId' | 'name'>): Promise<boolean> {
    const tokenHash = hashToken(this.tokenOf(seat.id));
    return this.store.addSeat({ ...seat, seed: randomInt(SEED_UPPER_BOUND) }, tokenHash, Date.now());
  }
}
