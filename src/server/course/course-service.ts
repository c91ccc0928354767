import {
  type ActivitySettings,
  type ActivityUpdate,
  type GradingRule,
  getCutoff,
  getOpenEndTime,
  MAX_COURSE_ACTIVITIES,
  type NewCourseRequest,
  type PlannedActivity,
} from '#classroom';
import { DAY_MS } from '#kernel';
import {
  type Activity,
  type AnyClass,
  type Course,
  listClassIds,
  withExpiry,
} from '../classes/class-kinds.ts';
import { deriveClassId, getOrCreateClass, withParent } from '../classes/new-class.ts';
import { HttpError } from '../http/requests.ts';
import { newId } from '../secrets.ts';
import { saveLabCheckpoints } from '../store/checkpoints.ts';
import { updateActivity, updateClass, updateCourse } from '../store/class-rows.ts';
import type { ClassStore } from '../store/class-store.ts';
import { selectKeyCopies } from '../store/removed-rows.ts';
import type { VerifierProcess } from '../verifier/verifier-process.ts';
import { isUnused } from './activity-seats.ts';
import { AdjustmentStore } from './adjustment-store.ts';
import { isClosed, loadActivities } from './course-record.ts';
import { CourseRoster } from './course-roster.ts';
import {
  type ActivitySources,
  draftActivity,
  requireChallenge,
  withActivitySettings,
} from './create-activity.ts';

const LMS_RETENTION_MS = 365 * DAY_MS;
const LMS_RETENTION_AFTER_LAUNCH_MS = 30 * DAY_MS;

/** Manages courses and their activities. */
export class CourseService {
  readonly roster: CourseRoster;
  readonly adjustments: AdjustmentStore;
  private readonly sources: ActivitySources;
  private readonly store: ClassStore;

  private constructor(sources: ActivitySources, yearProcess: VerifierProcess, secret: string) {
    this.sources = sources;
    this.store = sources.store;
    this.adjustments = new AdjustmentStore(sources.store.db);
    this.roster = new CourseRoster({ ...sources, yearProcess, adjustments: this.adjustments }, secret);
  }

  static async open(sources: ActivitySources, yearProcess: VerifierProcess): Promise<CourseService> {
    return new CourseService(
      sources,
      yearProcess,
      await sources.store.getOrCreateSetting('courseSecret', newId),
    );
  }

  /**
   * Creates a course in which all activities are closed. If an activity is invalid, nothing is created. An owner's
   * requests with the same `requestId` all return the course that the first one created.
   */
  async create(
    { title, rule, activities, keptDays, requestId }: NewCourseRequest,
    ownership: Pick<Course, 'owner'>,
  ): Promise<AnyClass> {
    const id = deriveClassId('course', ownership.owner, requestId);
    const existing = await this.store.classBy('id', id);
    if (existing !== null) return existing;
    const created = Date.now();
    const course = {
      ...ownership,
      title,
      keptUntil: created + keptDays * DAY_MS,
      gradingVersion: 2,
    } as const;
    const drafts = activities.map((planned) => draftActivity(this.sources, course, planned));
    const definitions = drafts.map((draft) => draft.definition);
    for (const activity of definitions) requireChallenge(activity, definitions);
    const ids = drafts.map((draft) => draft.id);
    const definition = { kind: 'course', ...course, activities: ids, current: null, rule } as const;
    return getOrCreateClass(this.store, { id, created, definition }, drafts);
  }

  /** Returns a course, or throws a 404 error. */
  async get(id: string): Promise<Course> {
    const found = await this.store.classBy('id', id);
    if (found?.kind !== 'course') throw new HttpError(404, 'noClass');
    return found;
  }

  async update(
    course: Course,
    { title, rule }: { readonly title?: string | undefined; readonly rule?: GradingRule | undefined },
  ) {
    if (rule !== undefined) await updateCourse(this.store.db, course.id, () => ({ rule }));
    if (title === undefined) return;
    for (const id of listClassIds(course)) await updateClass(this.store.db, id, (one) => ({ ...one, title }));
  }

  /** Adds an activity at the end of a course, or a pretest at its beginning. */
  async addActivity(course: Course, planned: PlannedActivity): Promise<void> {
    if (course.activities.length >= MAX_COURSE_ACTIVITIES)
      throw new HttpError(400, 'tooManyActivities', MAX_COURSE_ACTIVITIES);
    const draft = draftActivity(this.sources, course, planned);
    requireChallenge(draft.definition, await loadActivities(this.store, course));
    await getOrCreateClass(this.store, withParent(draft, course));
    await this.append(course.id, draft.id);
    if ('quiz' in planned && planned.assessment === 'pretest')
      await this.updateActivity(await this.get(course.id), draft.id, { position: 0 });
  }

  async updateActivity(course: Course, id: string, update: ActivityUpdate): Promise<void> {
    const { store, sources } = this;
    const { state, settings, position } = update;
    const activity = await this.getActivity(course, id);
    if (settings !== undefined) await this.checkTeamChange(activity, settings);
    const wasClosed = isClosed(activity);
    const now = sources.exams.now();
    if (state === 'closed') await saveLabCheckpoints(store.db, id);
    await updateActivity(store.db, id, await this.prepareUpdate(activity, update, now));
    if (state !== undefined || settings !== undefined) await this.syncExamWindow(course, id);
    // Releasing an exam's review locks admission until the exam is closed and opened again.
    if (wasClosed && state !== undefined && state !== 'closed') await store.setLocked(id, false);
    if (state !== undefined && state !== 'closed')
      await this.roster.formTeams(course, await this.getActivity(course, id));
    await updateCourse(store.db, course.id, ({ activities, current }) => ({
      ...(state !== undefined && current?.id === id ? { current: null } : {}),
      ...(state === 'current' ? { current: { id, since: now } } : {}),
      ...(position === undefined ? {} : { activities: without(activities, id).toSpliced(position, 0, id) }),
    }));
    if (state !== 'current') return;
    for (const optional of listLabsToOpen(await loadActivities(store, course), id))
      await this.updateActivity(course, optional.id, { state: 'open' });
  }

  /** Returns the activities as they would be after `updateActivity`, without storing them. */
  async previewUpdate(
    activities: readonly Activity[],
    id: string,
    update: ActivityUpdate,
  ): Promise<readonly Activity[]> {
    const now = this.sources.exams.now();
    const opened = update.state === 'current' ? listLabsToOpen(activities, id) : [];
    return Promise.all(
      activities.map(async (one) => {
        if (one.id !== id && !opened.includes(one)) return one;
        return (await this.prepareUpdate(one, one.id === id ? update : { state: 'open' }, now))(one);
      }),
    );
  }

  /** Returns a function that applies an update to the stored form of an activity. */
  private async prepareUpdate(activity: Activity, { state, settings }: ActivityUpdate, now: number) {
    const keepsState = state === undefined || (state === 'closed' && isClosed(activity));
    const closesUnused = state === 'closed' && (await isUnused(this.store, activity));
    return (stored: Activity): Activity => {
      const updated = settings === undefined ? stored : withActivitySettings(stored, settings);
      if (keepsState) return withEarlierCutoff(stored, updated, now);
      const changes = {
        openedAt: stored.grading?.openedAt ?? now,
        closedAt: state === 'closed' ? now : undefined,
        isUnused: closesUnused || undefined,
      };
      return withEarlierCutoff(stored, { ...updated, grading: { ...updated.grading, ...changes } }, now);
    };
  }

  /** Work cannot move between a trainee and a team, so the choice is fixed once the lab has seats. */
  private async checkTeamChange(activity: Activity, { teams }: ActivitySettings): Promise<void> {
    if (activity.kind !== 'lab' || activity.teamSize === teams) return;
    const seats = this.store.db.selectFrom('seats').select('id').where(selectKeyCopies('class', activity.id));
    if ((await seats.limit(1).executeTakeFirst()) !== undefined) throw new HttpError(409, 'teamsFixed');
  }

  /**
   * Returns the course that mirrors an LMS course, and keeps it from expiring while it is in use. It is its own
   * owner, which limits its teachers to it.
   */
  async getOrCreateLmsCourse(id: string, title: string): Promise<Course> {
    await getOrCreateClass(this.store, {
      id,
      definition: {
        kind: 'course',
        title,
        owner: id,
        keptUntil: Date.now() + LMS_RETENTION_MS,
        activities: [],
        current: null,
        rule: 'latest',
        isLms: true,
        gradingVersion: 2,
      },
    });
    const minimum = Date.now() + LMS_RETENTION_AFTER_LAUNCH_MS;
    await updateCourse(this.store.db, id, ({ keptUntil }) =>
      keptUntil < minimum ? { keptUntil: minimum } : {},
    );
    return this.get(id);
  }

  /** Makes an existing class or exam session an activity of an LMS course. */
  async attachActivity(course: Course, { id }: Activity, rule?: GradingRule): Promise<void> {
    await updateActivity(this.store.db, id, (activity) => ({
      ...withExpiry(activity, course.keptUntil),
      owner: course.id,
      grading: { ...activity.grading, rule },
    }));
    await this.append(course.id, id);
  }

  private append(courseId: string, id: string): Promise<void> {
    return updateCourse(this.store.db, courseId, ({ activities }) =>
      activities.includes(id) ? {} : { activities: [...activities, id] },
    );
  }

  /** Returns one of a course's activities, or throws a 404 error. */
  async getActivity({ activities }: Course, id: string): Promise<Activity> {
    const found = activities.includes(id) ? await this.store.activityById(id) : null;
    if (found === null) throw new HttpError(404, 'noClass');
    return found;
  }

  /** Makes a quiz or exam close when the instructor closes it, when it is due or long after its course expires. */
  async syncExamWindow(course: Course, id: string): Promise<void> {
    const { kind, parent, grading = {} } = await this.getActivity(course, id);
    if (kind === 'lab' || parent === undefined) return;
    const ends = [grading.closedAt, grading.dueAt, getOpenEndTime(course.keptUntil, Date.now())].filter(
      (time) => time !== undefined,
    );
    const until = Math.min(...ends);
    if (until !== (await this.sources.exams.settings(id)).until)
      await this.sources.exams.setClosingTime(id, until);
  }
}

const without = (ids: readonly string[], id: string): readonly string[] => ids.filter((one) => one !== id);

/** Lists the optional labs that directly follow an activity. A lab that the instructor has closed stays closed. */
function listLabsToOpen(activities: readonly Activity[], id: string): readonly Activity[] {
  const later = activities.slice(activities.findIndex((one) => one.id === id) + 1);
  const end = later.findIndex(({ schedule }) => !schedule?.optional);
  return later
    .slice(0, end === -1 ? undefined : end)
    .filter(({ grading }) => grading?.openedAt === undefined);
}

/** Records a lab's cutoff if it has passed and the update replaces it. */
function withEarlierCutoff({ grading = {} }: Activity, updated: Activity, now: number): Activity {
  const cutoff = getCutoff(grading);
  const isReplaced = cutoff !== undefined && cutoff <= now && cutoff !== getCutoff(updated.grading ?? {});
  if (updated.kind !== 'lab' || !isReplaced) return updated;
  const earlierCutoffs = [...(grading.earlierCutoffs ?? []), cutoff];
  return { ...updated, grading: { ...updated.grading, earlierCutoffs } };
}
