import {
  type ActivityUpdate,
  type ClassRecord,
  type ClassSettings,
  DAY_MS,
  type GradingRule,
  getExpiryTime,
  getLatestDeletionTime,
  MAX_COURSE_ACTIVITIES,
  type NewCourseRequest,
  type PlannedActivity,
} from '#classroom';
import { getOrCreateClass } from '../new-class.ts';
import { HttpError } from '../requests.ts';
import { hashToken, newId } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import { updateClassSettings } from '../store/update-settings.ts';
import { disconnectClass } from './activity-seats.ts';
import { type Course, isClosed, isCourse, updateCourseSettings } from './course-record.ts';
import { CourseRoster } from './course-roster.ts';
import { type ActivitySources, draftActivity, toClassSettings } from './create-activity.ts';

const LMS_RETENTION_MS = 365 * DAY_MS;
const LMS_RETENTION_AFTER_LAUNCH_MS = 30 * DAY_MS;
const NO_LEVEL = { levelId: '', levelHash: '', levelTitles: {}, seeds: 'own', clock: 'own' } as const;

/** Manages courses and their activities. */
export class CourseService {
  readonly roster: CourseRoster;
  private readonly sources: ActivitySources;
  private readonly store: ClassStore;

  private constructor(sources: ActivitySources, secret: string) {
    this.sources = sources;
    this.store = sources.store;
    this.roster = new CourseRoster(sources.store, sources.exams, secret);
  }

  static async open(sources: ActivitySources): Promise<CourseService> {
    return new CourseService(sources, await sources.store.getOrCreateSetting('courseSecret', newId));
  }

  /**
   * Creates a course in which all activities are closed. If an activity is invalid, nothing is created. An owner's
   * requests with the same `requestId` all return the course that the first one created.
   */
  async create(
    { title, rule, activities, keptDays, requestId }: NewCourseRequest,
    ownership: Pick<ClassSettings, 'owner'>,
  ): Promise<ClassRecord> {
    const id =
      requestId === undefined ? newId() : hashToken(JSON.stringify(['request', ownership.owner, requestId]));
    const existing = await this.store.classBy('id', id);
    if (existing !== null) return existing;
    const created = Date.now();
    const settings = { ...NO_LEVEL, ...ownership, title, keptUntil: created + keptDays * DAY_MS };
    const drafts = activities.map((planned) => draftActivity(this.sources, { created, settings }, planned));
    const course = { activities: drafts.map((draft) => draft.id), current: null, rule };
    return getOrCreateClass(this.store, { id, created, settings: { ...settings, course } }, drafts);
  }

  /** Returns a course, or throws a 404 error. */
  async get(id: string): Promise<Course> {
    const found = await this.store.classBy('id', id);
    if (!isCourse(found)) throw new HttpError(404, 'noClass');
    return found;
  }

  async update(
    { id, settings }: Course,
    { title, rule }: { readonly title?: string | undefined; readonly rule?: GradingRule | undefined },
  ) {
    if (rule !== undefined) await updateCourseSettings(this.store, id, () => ({ rule }));
    if (title === undefined) return;
    for (const one of [id, ...settings.course.activities])
      await updateClassSettings(this.store.db, one, () => ({ title }));
  }

  async addActivity(course: Course, planned: PlannedActivity): Promise<void> {
    if (course.settings.course.activities.length >= MAX_COURSE_ACTIVITIES)
      throw new HttpError(400, 'tooManyActivities', MAX_COURSE_ACTIVITIES);
    const draft = draftActivity(this.sources, course, planned);
    const parent = { courseId: course.id, coursePin: course.pin };
    await getOrCreateClass(this.store, { ...draft, settings: { ...draft.settings, parent } });
    await this.append(course.id, draft.id);
  }

  async updateActivity(
    course: Course,
    id: string,
    { state, settings, position }: ActivityUpdate,
  ): Promise<void> {
    const wasClosed = isClosed((await this.getActivity(course, id)).settings);
    const { store, sources } = this;
    const now = sources.exams.now();
    await updateClassSettings(store.db, id, (stored) => {
      const updated = { ...stored, ...(settings && toClassSettings(stored, settings)) };
      if (state === undefined || (state === 'closed' && wasClosed)) return updated;
      const times = {
        openedAt: stored.grading?.openedAt ?? now,
        closedAt: state === 'closed' ? now : undefined,
      };
      return { ...updated, grading: { ...updated.grading, ...times } };
    });
    if (state !== undefined || settings !== undefined) await this.syncExamWindow(course, id);
    // Releasing an exam's review locks admission until the exam is closed and opened again.
    if (wasClosed && state !== undefined && state !== 'closed') await store.setLocked(id, false);
    await updateCourseSettings(store, course.id, ({ activities, current }) => ({
      ...(state !== undefined && current?.id === id ? { current: null } : {}),
      ...(state === 'current' ? { current: { id, since: now } } : {}),
      ...(position === undefined ? {} : { activities: without(activities, id).toSpliced(position, 0, id) }),
    }));
  }

  async removeActivity(course: Course, id: string): Promise<void> {
    await this.getActivity(course, id);
    await disconnectClass(this.store, id);
    await this.store.removeClass(id);
    await updateCourseSettings(this.store, course.id, ({ activities, current }) => ({
      activities: without(activities, id),
      current: current?.id === id ? null : current,
    }));
  }

  /**
   * Returns the course that mirrors an LMS course, and keeps it from expiring while it is in use. It is its own
   * owner, which limits its teachers to it.
   */
  async getOrCreateLmsCourse(id: string, title: string): Promise<Course> {
    await getOrCreateClass(this.store, {
      id,
      settings: {
        ...NO_LEVEL,
        title,
        owner: id,
        keptUntil: Date.now() + LMS_RETENTION_MS,
        course: { activities: [], current: null, rule: 'latest', isLms: true },
      },
    });
    const minimum = Date.now() + LMS_RETENTION_AFTER_LAUNCH_MS;
    if (getExpiryTime(await this.get(id)) < minimum)
      await updateClassSettings(this.store.db, id, () => ({ keptUntil: minimum, warnedAt: undefined }));
    return this.get(id);
  }

  /** Makes an existing class or exam session an activity of an LMS course. */
  async attachActivity(course: Course, { id }: ClassRecord, rule?: GradingRule): Promise<void> {
    const keptUntil = getExpiryTime(course);
    await updateClassSettings(this.store.db, id, ({ grading, exam }) => ({
      owner: course.id,
      keptUntil,
      grading: { ...grading, rule },
      ...(exam && { exam: { ...exam, keptUntil } }),
    }));
    await this.append(course.id, id);
  }

  private append(courseId: string, id: string): Promise<void> {
    return updateCourseSettings(this.store, courseId, ({ activities }) =>
      activities.includes(id) ? {} : { activities: [...activities, id] },
    );
  }

  private async getActivity({ settings }: Course, id: string): Promise<ClassRecord> {
    const found = settings.course.activities.includes(id) ? await this.store.classBy('id', id) : null;
    if (found === null) throw new HttpError(404, 'noClass');
    return found;
  }

  /** Makes a quiz or exam close when the instructor closes it, when it is due or when its course is deleted. */
  async syncExamWindow(course: Course, id: string): Promise<void> {
    const { exam, parent, grading = {} } = (await this.getActivity(course, id)).settings;
    if (exam === undefined || parent === undefined) return;
    const ends = [grading.closedAt, grading.dueAt, getLatestDeletionTime(course)].filter(
      (time) => time !== undefined,
    );
    const until = Math.min(...ends);
    if (until !== (await this.sources.exams.settings(id)).until)
      await this.sources.exams.setClosingTime(id, until);
  }
}

const without = (ids: readonly string[], id: string): readonly string[] => ids.filter((one) => one !== id);
