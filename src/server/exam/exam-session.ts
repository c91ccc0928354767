import {
  applyExamActions,
  type CandidateRow,
  type ExamEvidence,
  type ExamSessionOverview,
  type ExamSessionSettings,
  isTaskComplete,
} from '#exam';
import type { SaveFile } from '#session';
import { canAccess } from '../accounts/access-control.ts';
import { readRequestedNames } from '../admission/seat-requests.ts';
import type { ExamDefinition, ExamSession } from '../classes/class-kinds.ts';
import { type ClassDraft, getTitlesByLanguage } from '../classes/new-class.ts';
import { HttpError } from '../http/requests.ts';
import { newId } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import { toJson } from '../store/json.ts';
import { collectExamSessionContent, type ExamSource } from './exam-content.ts';
import type { ExamGrader } from './exam-grader.ts';
import { ARCHIVED_RESULT_VERSION } from './exam-store.ts';
import { getLiveSessionDetails, getRetentionEnd, type HostedExamService } from './hosted-exam-service.ts';
import { isOwnReviewHeld, listSharingPapers } from './review-hold.ts';
import { listOpenExtensions } from './running-papers.ts';
import { listSittings } from './sittings.ts';

/** Drafts an exam session. Throws if its time window is invalid or its exam does not exist. */
export function draftExamSession(
  exams: HostedExamService,
  source: Pick<ExamSource, 'getQuestionBank' | 'level'>,
  request: ExamSessionSettings,
  { id = newId(), ...membership }: { readonly id?: string } & Pick<ExamDefinition, 'owner' | 'keptUntil'>,
): ClassDraft<ExamDefinition> {
  if (request.until <= request.from || request.until <= exams.now()) throw new HttpError(400, 'wrongWindow');
  const paper = collectExamSessionContent(source, request.examId);
  if (paper === null) throw new HttpError(404, 'noExam', request.examId);
  const definition: ExamDefinition = {
    kind: 'exam',
    ...membership,
    title: request.title,
    examId: request.examId,
    titles: getTitlesByLanguage(paper.exam.text),
    seeds: request.draw,
    resultsKeptUntil: membership.keptUntil ?? getRetentionEnd(request.until, request.keptDays),
  };
  return { id, definition, created: exams.now(), exam: { settings: toJson(request), paper: toJson(paper) } };
}

/** Whether grading found a lab's work complete. The exam can end before the candidate has ended the lab. */
function isLabCompleted(evidence: ExamEvidence | undefined, id: string): boolean {
  const save = evidence?.rooms[id] as Partial<SaveFile> | undefined;
  return save?.world?.goal.outcome === 'won' || evidence?.result.rooms[id] === 100;
}

/** In a course, `title` is that of the course. */
const namePaper = ({ title, titles, parent }: ExamSession): string =>
  parent === undefined ? title : `${title}: ${titles['en'] ?? Object.values(titles)[0]}`;

/** Returns the status of every candidate in an exam session, and grades those who have finished. */
export async function getExamSessionOverview(
  store: ClassStore,
  exams: HostedExamService,
  grader: ExamGrader,
  session: ExamSession,
  instructor: string,
): Promise<ExamSessionOverview> {
  const { id, pin, isLocked, parent } = session;
  const [settings, { exam, stock, levels }] = await Promise.all([exams.settings(id), exams.getContent(id)]);
  const [seats, isRequested, records, sittings] = await Promise.all([
    store.seatsOf(id),
    readRequestedNames(store.db, id),
    exams.store.candidates(id),
    listSittings(store.db, id),
  ]);
  const candidates: CandidateRow[] = [];
  for (const seat of seats) {
    const record = records.get(seat.id);
    if (record === undefined) continue;
    const { submissions, now } = await exams.getProgress(seat);
    const trainee = sittings.find((one) => one.seat === seat.id)?.trainee;
    const own = sittings.filter((one) => one.trainee === trainee);
    const { sitting, items } = await exams.getCandidatePaper(id, record);
    const { result, unverified } = await grader.gradingOf(seat);
    // An archive can provide a result without its submissions.
    const isArchived = result?.version === ARCHIVED_RESULT_VERSION;
    const { tasks } = isArchived ? result.evidence.sitting : applyExamActions(sitting, submissions.acts);
    const questions = isArchived ? stock.items : items;
    candidates.push({
      id: seat.id,
      name: seat.name,
      ...(own.length > 1 && { attempt: own.findIndex((one) => one.seat === seat.id) + 1 }),
      isAskedFor: isRequested(seat.name),
      now,
      ...(record.lateWork === 'declined' && { isLateWorkDeclined: true }),
      heard: record.heard,
      done: tasks.filter(
        (task) => isTaskComplete(task, questions) || isLabCompleted(result?.evidence, task.id),
      ).length,
      tasks: tasks.length,
      points: result?.evidence.result.points ?? null,
      isPassed: result?.evidence.result.isPassed ?? false,
      unverified: unverified.map((task) => ({
        task,
        titles: getTitlesByLanguage(levels[task]?.texts ?? {}),
      })),
    });
  }
  const { title, from, until, password, draw } = settings;
  return {
    facts: { title, exam, from, until, password, draw },
    session: getLiveSessionDetails(settings),
    pin,
    ...(parent && { course: parent }),
    clock: exams.now(),
    candidates,
    isLocked: isLocked === true,
    isReviewHeld: await isOwnReviewHeld(store, exams, session),
    isReviewReleased: settings.isReviewReleased === true,
    sharedWith: (await listSharingPapers(store, exams, session)).map((one) =>
      canAccess(instructor, one) ? namePaper(one) : null,
    ),
    extensions: await listOpenExtensions(store, session, exams.now()),
    appeals: await exams.store.appeals(id),
    withdrawn: await exams.store.withdrawn(id),
  };
}
