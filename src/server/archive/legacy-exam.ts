import type { LegacyActivity } from '#classroom';
import { simVersion } from '#domain';
import {
  examEvidenceSchema,
  hasValidChecksum,
  QUIZ_EXAM_ID,
  type SignedExamEvidence,
  type StoredExamSettings,
} from '#exam';
import { loadArchivedQuestionBanks } from '#released';
import type { ActivityDefinition } from '../classes/class-kinds.ts';
import type { ClassDraft } from '../classes/new-class.ts';
import { type ActivitySources, draftActivity } from '../course/create-activity.ts';
import { mapInSlices, yieldIfBusy } from '../event-loop.ts';
import type { ExamSessionContent } from '../exam/exam-content.ts';
import { ARCHIVED_RESULT_VERSION } from '../exam/exam-store.ts';
import { HttpError } from '../http/requests.ts';
import { newVerificationCode } from '../secrets.ts';
import { fromJson, toJson } from '../store/json.ts';
import { readOrReject, requireValid } from './archive-records.ts';
import type { LegacyTarget } from './legacy-target.ts';

/** Rebuilds a quiz's or exam's session and its candidates' results, and returns the activity. */
export async function convertLegacyExam(
  sources: ActivitySources,
  activity: LegacyActivity,
  target: LegacyTarget,
): Promise<ClassDraft<ActivityDefinition>> {
  const { classId, add } = target;
  const papers = await readOrReject(() =>
    mapInSlices(activity.papers, ({ trainee, evidence }) => ({ trainee, evidence: parseEvidence(evidence) })),
  );
  const results = papers.map(({ evidence }) => evidence);
  const { definition, exam } = draftSession(sources, activity, target);
  requireValid(exam !== undefined);
  const now = sources.exams.now();
  const window = activity.isAssigned ? { from: results[0]?.begunAt ?? now, until: now, closedAt: now } : {};
  const paper = await withAskedQuestions(fromJson(exam.paper), results);
  add('exams', {
    class: classId,
    settings: toJson({ ...fromJson(exam.settings), ...window }),
    paper: toJson(paper),
  });
  // A task that only some candidates lack is a lab that the instructor excluded for them.
  const withdrawn = (results[0]?.held.withdrawn ?? [])
    .filter((task) => results.every(({ held }) => held.withdrawn.includes(task)))
    .sort();
  for (const task of withdrawn) add('exam_withdrawn', { class: classId, task, made: now, why: '' });
  for (const { trainee, evidence } of papers) {
    const { begunAt, finishedAt, sitting, held } = evidence;
    const ofSeat = { seat: target.seatOf(trainee, 0), class: classId };
    const extra = held.extraMinutes;
    add('exam_seats', {
      ...ofSeat,
      seed: sitting.seed,
      salt: 0,
      begun: begunAt,
      extra,
      heard: finishedAt,
      late: 1,
    });
    const act = toJson({ at: finishedAt - begunAt, act: { act: 'finish' } });
    add('exam_acts', { ...ofSeat, seq: 0, arrived: finishedAt, act });
    add('exam_results', {
      ...ofSeat,
      version: ARCHIVED_RESULT_VERSION,
      code: newVerificationCode(),
      made: finishedAt,
      basis: '',
      evidence: toJson(evidence),
    });
    await yieldIfBusy();
  }
  return { id: classId, definition };
}

function parseEvidence(value: unknown): SignedExamEvidence {
  const evidence = examEvidenceSchema.parse(value);
  requireValid(evidence.version === 2 && hasValidChecksum(evidence));
  return evidence;
}

/** Drafts the session from this server's content or, if it lacks that content, without any tasks. */
function draftSession(
  sources: ActivitySources,
  { planned, title }: LegacyActivity,
  { course, classId }: LegacyTarget,
): ClassDraft<ActivityDefinition> {
  try {
    return draftActivity(sources, course, planned);
  } catch (error) {
    if (!(error instanceof HttpError)) throw error;
  }
  const examId = 'exam' in planned ? planned.exam : QUIZ_EXAM_ID;
  const paper: ExamSessionContent = {
    simVersion,
    exam: {
      id: examId,
      minutes: planned.minutes ?? 0,
      pass: 0.7,
      attempts: { count: 1, waitHours: 1 },
      saveAndReturn: false,
      roomWorth: 1,
      tasks: [],
      text: { en: { title, lead: title } },
    },
    stock: { objectives: sources.examSource.getQuestionBank('').objectives, items: [], rooms: [], exams: [] },
    levels: {},
  };
  const now = sources.exams.now();
  const settings: StoredExamSettings = {
    title: course.title,
    examId,
    from: now,
    until: now,
    password: '',
    draw: 'own',
    keptDays: 0,
  };
  const session = { ...course, examId, titles: { en: title }, seeds: 'own', resultsKeptUntil: now } as const;
  const definition: ActivityDefinition =
    'quiz' in planned
      ? { ...session, kind: 'quiz', topics: planned.topics, questions: planned.questions }
      : { ...session, kind: 'exam' };
  return { id: classId, definition, exam: { settings: toJson(settings), paper: toJson(paper) } };
}

/** Adds the released questions that candidates were asked, so that their papers can be reviewed. */
async function withAskedQuestions(
  paper: ExamSessionContent,
  results: readonly SignedExamEvidence[],
): Promise<ExamSessionContent> {
  const items = [...paper.stock.items];
  const missing = new Set(results.flatMap((evidence) => Object.keys(evidence.items)));
  for (const { id } of items) missing.delete(id);
  if (missing.size > 0)
    for await (const bank of loadArchivedQuestionBanks())
      items.push(...bank.items.filter(({ id }) => missing.delete(id)));
  return { ...paper, stock: { ...paper.stock, items } };
}
