import { type GradingRule, gradingRules } from '#classroom';
import { DAY_MS } from '#kernel';
import { toChallengeId } from '#session';
import type { Activity, ClassLabDefinition, ExamDefinition } from '../classes/class-kinds.ts';
import { draftRequestedLab } from '../classes/draft-level.ts';
import { type ClassDraft, getOrCreateClass } from '../classes/new-class.ts';
import { draftExamSession } from '../exam/exam-session.ts';
import { HttpError } from '../http/requests.ts';
import { hashToken, newPassword } from '../secrets.ts';
import { deriveLtiSeatId, sanitizeName } from './assign-seat.ts';
import type { LtiContext } from './lti-context.ts';
import { getRegistrationId } from './platforms.ts';
import { LaunchError, type LinkLaunch } from './verify-launch.ts';

/** The LMS decides when learners can open an exam link, so its session stays open for a long time. */
const EXAM_DAYS = 365;

const quote = (text: string): string => JSON.stringify(text.slice(0, 80));

/** Returns the grading rule of a link. Links without the parameter grade the latest attempt. */
export function getLinkRule({ client, custom }: LinkLaunch): GradingRule {
  const { rule = 'latest' } = custom;
  const known = gradingRules.find((one) => one === rule.trim().toLowerCase());
  if (known !== undefined) return known;
  throw new LaunchError(
    'wrongRule',
    `A link in ${client.platform.issuer} specifies the unknown grading rule ${quote(rule)}. Use best, first or latest.`,
  );
}

/** Returns the class or exam session behind an LMS link, and creates it at the first launch. */
export async function getOrCreateLinkClass(context: LtiContext, launch: LinkLaunch): Promise<Activity> {
  const { client, deployment, link, custom } = launch;
  const { level = '', exam = '' } = custom;
  const isExam = level === '' && exam !== '';
  const content = isExam ? ['exam', exam] : [level];
  const { store } = context.services;
  const key = [getRegistrationId(client.platform), deployment, link.id, ...content];
  const first = await store.activityById(hashToken(JSON.stringify(key)));
  const courseId = deriveLmsCourseId(launch);
  // If a platform shares one link among courses, each further course gets its own class. Existing seats stay.
  const isForeign =
    first !== null &&
    courseId !== null &&
    (first.owner ?? courseId) !== courseId &&
    (await store.seatBy('id', deriveLtiSeatId(first, launch))) === null;
  const id = hashToken(JSON.stringify(isForeign ? [...key, courseId] : key));
  const existing = await store.activityById(id);
  if (existing !== null) return existing;
  const draft = isExam ? draftLinkExam(context, id, exam, launch) : draftLinkLab(context, id, level, launch);
  const course = courseId === null ? null : await store.classBy('id', courseId);
  // A new link in an existing course is graded like the course's other links.
  const version = course?.kind === 'course' ? course.gradingVersion : 2;
  const grading = version === undefined ? {} : { version };
  const created = await getOrCreateClass(store, { ...draft, definition: { ...draft.definition, grading } });
  if (created.kind === 'course') throw new Error(`The ID of a link's class belongs to a course: ${id}`);
  return created;
}

function draftLinkLab(
  { loadLevel, services }: LtiContext,
  id: string,
  levelId: string,
  { client, link }: LinkLaunch,
): ClassDraft<ClassLabDefinition> {
  const challenge = loadLevel(toChallengeId(levelId) ?? levelId);
  const level = loadLevel(levelId) ?? (challenge?.yearPlan === undefined ? null : challenge);
  if (level === null)
    throw new LaunchError(
      'noLevel',
      `A link in ${client.platform.issuer} specifies the unknown level ${quote(levelId)}. Set its custom parameter to a valid level ID, such as level=01-first-cluster.`,
    );
  const title = sanitizeName(link.title ?? '') || sanitizeName(level.texts['en']?.title ?? '') || levelId;
  const options = { title, levelId, seeds: 'own', yearSeeds: 'same', clock: 'own' } as const;
  return draftRequestedLab(id, { ids: () => services.levels.ids(), load: loadLevel }, options);
}

function draftLinkExam(
  { services: { exams, examSource } }: LtiContext,
  id: string,
  examId: string,
  { client, link, custom }: LinkLaunch,
): ClassDraft<ExamDefinition> {
  const from = exams.now();
  const settings = {
    title: sanitizeName(link.title ?? '') || examId,
    examId,
    from,
    until: from + EXAM_DAYS * DAY_MS,
    // The PIN appears in the URL. Without a password, a learner could preview the exam under another name.
    password: newPassword(),
    draw: 'own' as const,
    keptDays: EXAM_DAYS,
    holdReview: custom.review !== 'immediate',
  };
  try {
    return draftExamSession(exams, examSource, settings, { id });
  } catch (error) {
    if (!(error instanceof HttpError)) throw error;
    throw new LaunchError(
      'noExam',
      `A link in ${client.platform.issuer} specifies the unknown exam ${quote(examId)}. Set its custom parameter to a valid exam ID, such as exam=clusters-in-brief.`,
    );
  }
}

/** Returns the ID of the course that mirrors the launch's LMS course, or null if the launch names none. */
export const deriveLmsCourseId = ({ client, deployment, context }: LinkLaunch): string | null =>
  context &&
  hashToken(JSON.stringify(['course', getRegistrationId(client.platform), deployment, context.id]));
