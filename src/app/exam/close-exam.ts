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

/** Exams that are being marked, by when they were begun: a view may ask twice. */
const underWay = new Map<number, Promise<string>>();

type Place = Pick<ExamPlace, 'exam' | 'rooms'>;

/** Marks an exam that has ended and keeps its evidence. Returns the number of it. */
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
  // What lives through a run is fetched for those who have been in a room.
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
  // Another tab may have been first.
  await record.change((now) =>
    now.running === null
      ? now
      : { ...now, running: null, past: [...now.past, { number, finishedAt, points, isPassed }] },
  );
  // Nobody has to wait for this.
  void rooms?.forgetRooms(keeper, roomPlace, sitting);
  void learnFrom(keeper, sitting, stock);
  return record.get().past.at(-1)?.number ?? number;
}

/** What was missed in an exam comes back in the practice. */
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

/** The evidence that this browser has under a number. */
export async function readEvidence(keeper: Keeper, number: string): Promise<Evidence | null> {
  const read = evidenceSchema.safeParse(await keeper.read(keyOf(number)));
  return read.success ? read.data : null;
}
