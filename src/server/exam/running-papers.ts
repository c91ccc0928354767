import { getQuizReviewTime } from '#classroom';
import type { OpenExtension, StoredExamSettings } from '#exam';
import { DAY_MS } from '#kernel';
import { type ExamSession, isExamSession, isPretest } from '../classes/class-kinds.ts';
import { AdjustmentStore } from '../course/adjustment-store.ts';
import { fromClassRow } from '../store/class-rows.ts';
import type { ClassStore } from '../store/class-store.ts';
import { fromJson } from '../store/json.ts';
import type { HostedExamService } from './hosted-exam-service.ts';
import { getSittingLimit, listSittings } from './sittings.ts';

/** Longer than the longest time limit with all extra time, so an attempt that began earlier has ended. */
const LONGEST_ATTEMPT_MS = 2 * DAY_MS;

/** A quiz or exam on this server. */
export interface Paper {
  readonly session: ExamSession;
  readonly settings: StoredExamSettings;
}

/** Whether a paper keeps its keys from those who finish first. An ungraded quiz does not. */
export function isSecret({ session, settings }: Paper): boolean {
  if (isPretest(session)) return true;
  if (session.kind === 'quiz') return getQuizReviewTime(session) === 'afterClose';
  return settings.holdReview !== false || settings.isReviewReleased === true;
}

/** Whether someone can still start a secret paper whose review the instructor has not released. */
export async function isAwaitingCandidates(store: ClassStore, paper: Paper, now: number): Promise<boolean> {
  if (!isSecret(paper) || paper.settings.isReviewReleased) return false;
  return now < paper.settings.until || (await listOpenExtensions(store, paper.session, now)).length > 0;
}

/** Lists the papers that someone is answering, and the secret ones that are open to candidates. */
export async function listRunningPapers(
  store: ClassStore,
  exams: HostedExamService,
): Promise<readonly Paper[]> {
  const now = exams.now();
  const [rows, recent, adjustments] = await Promise.all([
    store.db
      .selectFrom('classes')
      .innerJoin('exams', 'exams.class', 'classes.id')
      .selectAll('classes')
      .select('exams.settings as schedule')
      .execute(),
    store.db
      .selectFrom('exam_seats')
      .select('class')
      .distinct()
      .where('begun', '>', now - LONGEST_ATTEMPT_MS)
      .execute(),
    store.db
      .selectFrom('adjustments')
      .innerJoin('exams', 'exams.class', 'adjustments.activity')
      .select(['activity', 'body'])
      .execute(),
  ]);
  // These sets spare the papers of past courses any further query.
  const begun = new Set(recent.map((row) => row.class));
  const extended = new Set(
    adjustments.flatMap(({ activity, body }) =>
      (fromJson(body).extendedUntil ?? now) > now ? activity : [],
    ),
  );
  const running: Paper[] = [];
  for (const row of rows) {
    const [session, settings] = [fromClassRow(row), fromJson(row.schedule)];
    if (!isExamSession(session)) continue;
    const paper = { session, settings };
    const isAssigned = session.parent === undefined || session.grading?.openedAt !== undefined;
    const mayBeOpen = (isAssigned && settings.from <= now && now < settings.until) || extended.has(row.id);
    if (
      (mayBeOpen && (await isAwaitingCandidates(store, paper, now))) ||
      (begun.has(row.id) && (await exams.isAnyoneWorking(row.id)))
    )
      running.push(paper);
  }
  return running;
}

/** Lists the trainees whose extension has not expired and who have an attempt that they have not started. */
export async function listOpenExtensions(
  store: ClassStore,
  { id, parent }: ExamSession,
  now: number,
): Promise<readonly OpenExtension[]> {
  if (parent === undefined) return [];
  const historyOf = await new AdjustmentStore(store.db).read('class', parent.courseId);
  const open: OpenExtension[] = [];
  for (const { id: trainee, name } of await store.seatsOf(parent.courseId)) {
    const adjustment = historyOf(trainee, id).at(-1);
    const until = adjustment?.extendedUntil ?? now;
    if (until <= now) continue;
    const begun = (await listSittings(store.db, id, trainee)).filter(({ begunAt }) => begunAt !== null);
    if (begun.length < getSittingLimit(adjustment)) open.push({ name, until });
  }
  return open;
}
