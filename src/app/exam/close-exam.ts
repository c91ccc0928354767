import {
  type Evidence,
  evidenceSchema,
  isRightAnswer,
  makeEvidence,
  mark,
  numberOf,
  type Sitting,
  type Stock,
} from '#exam';
import { parseLearnt, withAnswer } from '../progress/learnt.ts';
import type { Keeper } from '../store/keeper.ts';
import { type Shared, share } from '../store/shared.ts';
import type { ExamPlace } from './exam-place.ts';
import type { ExamRecord, RunningExam } from './exam-record.ts';
import { bankOfExam } from './question-bank.ts';

const keyOf = (number: string): string => `evidence:${number}`;

/** Grading operations by exam start time, so that a repeated call does not grade the exam twice. */
const underWay = new Map<number, Promise<string>>();

type Place = Pick<ExamPlace, 'exam' | 'rooms'>;

/** Grades a finished exam and stores its evidence. Returns the certificate number. */
export function closeExam(
  keeper: Keeper,
  place: Place,
  record: Shared<ExamRecord>,
  running: RunningExam,
): Promise<string> {
  const begunAt = record.get().begun.at(-1) ?? running.seenAt;
  const known = underWay.get(begunAt) ?? close(keeper, place, record, running, begunAt);
  underWay.set(begunAt, known);
  known.catch(() => underWay.delete(begunAt));
  return known;
}

async function close(
  keeper: Keeper,
  place: Place,
  record: Shared<ExamRecord>,
  running: RunningExam,
  begunAt: number,
): Promise<string> {
  const { sitting, seenAt: finishedAt } = running;
  const stock = await bankOfExam(running);
  const { exam, rooms: roomPlace } = place;
  const hasRooms = sitting.tasks.some((task) => task.kind === 'room' && task.begunAt !== null);
  // Load the replay code only if the candidate started a lab.
  const rooms = hasRooms ? await import('./exam-rooms.ts') : null;
  const { saves, reports } = (await rooms?.gatherRooms(keeper, roomPlace, sitting)) ?? {
    saves: {},
    reports: new Map(),
  };
  const result = mark(exam, sitting, stock, reports);
  const evidence = makeEvidence(exam, stock, { begunAt, finishedAt, sitting, rooms: saves, result });
  const number = numberOf(evidence);
  await keeper.write(keyOf(number), evidence);
  const { points, isPassed } = result;
  // Another tab may have already stored the result.
  await record.change((now) =>
    now.running === null
      ? now
      : { ...now, running: null, past: [...now.past, { number, finishedAt, points, isPassed }] },
  );
  // These run in the background so that they do not delay the result.
  void rooms?.forgetRooms(keeper, roomPlace, sitting);
  void learnFrom(keeper, sitting, stock);
  return record.get().past.at(-1)?.number ?? number;
}

/** Adds the exam answers to the review schedule, so that missed questions come up again in practice. */
async function learnFrom(keeper: Keeper, { tasks }: Sitting, stock: Stock): Promise<void> {
  const now = new Date();
  const learnt = await share(keeper, 'practice', parseLearnt);
  await learnt.change((before) =>
    tasks.reduce((known, { id, ...task }) => {
      const item = stock.items.find((one) => one.id === id);
      if (item === undefined || task.kind === 'room' || task.answer.length === 0) return known;
      return withAnswer(known, id, isRightAnswer(item, task.answer), now);
    }, before),
  );
}

/** Returns the stored evidence for a certificate number, or null if it is missing or invalid. */
export async function readEvidence(keeper: Keeper, number: string): Promise<Evidence | null> {
  const read = evidenceSchema.safeParse(await keeper.read(keyOf(number)));
  return read.success ? read.data : null;
}
