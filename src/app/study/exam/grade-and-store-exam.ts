import {
  createExamEvidence,
  type ExamAttempt,
  type ExamEvidence,
  examEvidenceSchema,
  formatCertificateNumber,
  gradeExam,
  isCorrectAnswer,
  type QuestionBank,
} from '#exam';
import {
  parseReviewSchedule,
  queueForReview,
  recordReview,
} from '../../platform/progress/review-schedule.ts';
import type { ExamRecord, RunningExam } from '../../platform/progress/stored-exam.ts';
import type { AppServices } from '../../platform/services.ts';
import { type CrossTabStore, openCrossTabStore } from '../../platform/store/cross-tab-store.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import type { ExamPageContext } from './exam-page-context.ts';
import { loadBankForRunningExam } from './question-bank.ts';

const keyOf = (number: string): string => `evidence:${number}`;

/** Grading operations by exam start time, so that a repeated call does not grade the exam twice. */
const inProgress = new Map<number, Promise<string>>();

type Environment = Pick<ExamPageContext, 'exam' | 'rooms'>;

/** Grades a finished exam and stores its evidence. Returns the certificate number. */
export function gradeAndStoreExam(
  services: AppServices,
  environment: Environment,
  record: CrossTabStore<ExamRecord>,
  running: RunningExam,
): Promise<string> {
  const begunAt = record.get().begun.at(-1) ?? running.seenAt;
  const known = inProgress.get(begunAt) ?? gradeAndStore(services, environment, record, running, begunAt);
  inProgress.set(begunAt, known);
  known.catch(() => inProgress.delete(begunAt));
  return known;
}

async function gradeAndStore(
  services: AppServices,
  environment: Environment,
  record: CrossTabStore<ExamRecord>,
  running: RunningExam,
  begunAt: number,
): Promise<string> {
  const store = services.storage;
  const { sitting, seenAt: finishedAt } = running;
  const bank = await loadBankForRunningExam(running);
  const { exam, rooms: labStorage } = environment;
  const hasLabs = sitting.tasks.some((task) => task.kind === 'room' && task.begunAt !== null);
  // Load the replay code only if the candidate started a lab.
  const labs = hasLabs ? await import('./exam-labs.ts') : null;
  const { saves, reports } = (await labs?.collectLabResults(services, labStorage, sitting)) ?? {
    saves: {},
    reports: new Map(),
  };
  const result = gradeExam(exam, sitting, bank, reports);
  const evidence = createExamEvidence(exam, bank, { begunAt, finishedAt, sitting, rooms: saves, result });
  const number = formatCertificateNumber(evidence);
  await store.write(keyOf(number), evidence);
  const { points, isPassed } = result;
  // Another tab may have already stored the result.
  await record.change((now) =>
    now.running === null
      ? now
      : { ...now, running: null, past: [...now.past, { number, finishedAt, points, isPassed }] },
  );
  // These run in the background so that they do not delay the result.
  void labs?.deleteLabRuns(store, labStorage, sitting);
  void scheduleReviews(store, sitting, bank);
  return record.get().past.at(-1)?.number ?? number;
}

/** Adds the exam answers to the review schedule, so that missed and blank questions come up in practice. */
async function scheduleReviews(
  store: KeyValueStore,
  { tasks }: ExamAttempt,
  bank: QuestionBank,
): Promise<void> {
  const now = new Date();
  const schedule = await openCrossTabStore(store, 'practice', parseReviewSchedule);
  await schedule.change((before) =>
    tasks.reduce((known, { id, ...task }) => {
      const item = bank.items.find((one) => one.id === id);
      if (item === undefined || task.kind === 'room') return known;
      if (task.answer.length === 0) return queueForReview(known, id, now);
      return recordReview(known, id, isCorrectAnswer(item, task.answer), now);
    }, before),
  );
}

/** Returns the stored evidence for a certificate number, or null if it is missing or invalid. */
export async function readGradedExamEvidence(
  store: KeyValueStore,
  number: string,
): Promise<ExamEvidence | null> {
  const read = examEvidenceSchema.safeParse(await store.read(keyOf(number)));
  return read.success ? read.data : null;
}
