import { z } from 'zod';
import { canonical, hashOf } from '#kernel';
import { beginSitting } from './draw-tasks.ts';
import { type Exam, limitOf } from './exam-schema.ts';
import type { PracticeItem } from './item-schema.ts';
import { type ExamResult, mark, type RoomReport } from './mark.ts';
import { type Sitting, sittingSchema, type Task } from './sitting.ts';
import type { Stock } from './stock.ts';

const hash = z.string().regex(/^[0-9a-f]{16}$/);

const contentShape = {
  exam: z.strictObject({ id: z.string(), hash }),
  /** Of everything from which the tasks were drawn. */
  stock: hash,
  /** Of each question that was asked, by its id. */
  items: z.record(z.string(), hash),
  /** By the clock on the wall. */
  begunAt: z.number(),
  finishedAt: z.number(),
  sitting: sittingSchema,
  /** The saves of the rooms that were begun, by the ids of their levels. */
  rooms: z.record(z.string(), z.unknown()),
  result: z.strictObject({
    points: z.int().min(0).max(1000),
    isPassed: z.boolean(),
    objectives: z
      .array(z.strictObject({ objective: z.string(), tasks: z.int(), share: z.number().nullable() }))
      .readonly(),
    rooms: z.record(z.string(), z.int().min(0).max(100)),
  }),
};

/** Shows damage. Whoever changes the file can make it anew. */
const checksum = hash;

/** What a class server adds that has held the exam. */
const heldSchema = z.strictObject({
  title: z.string(),
  candidate: z.string(),
  extraMinutes: z.int().min(0),
  /** Whether what came after the end counts, since the trainer has said so. */
  countsLate: z.boolean(),
  /** Tasks that count for nobody, by their ids. */
  withdrawn: z.array(z.string()).readonly(),
  /** When the newest answer or run of a task reached the server, by the id of the task. */
  arrived: z.record(z.string(), z.number()),
});

/** Ed25519 over everything else in the file. */
const signatureSchema = z.strictObject({ key: z.string().max(100), value: z.string().max(200) });

const format = z.literal('cluster-room-evidence');

/** The record of a finished exam, from which anybody with the same release can mark it again. */
export const evidenceSchema = z.discriminatedUnion('version', [
  // Of an exam that somebody took alone: nobody can sign it.
  z.strictObject({ format, version: z.literal(1), ...contentShape, checksum, signature: z.null() }),
  z.strictObject({
    format,
    version: z.literal(2),
    ...contentShape,
    held: heldSchema,
    checksum,
    signature: signatureSchema,
  }),
]);

export type Evidence = z.output<typeof evidenceSchema>;
export type HeldEvidence = Extract<Evidence, { version: 2 }>;
type Alone = Extract<Evidence, { version: 1 }>;

/** What is not written by who makes the evidence. */
type Content = Omit<Alone, 'format' | 'version' | 'exam' | 'stock' | 'items' | 'checksum' | 'signature'>;

const hashesOf = (exam: Exam, stock: Stock, { sitting }: Content) => ({
  exam: { id: exam.id, hash: hashOfExam(exam) },
  stock: hashOfStock(stock),
  items: Object.fromEntries(
    stock.items
      .filter(({ id }) => sitting.tasks.some((task) => task.id === id))
      .map((item) => [item.id, hashOfItem(item)]),
  ),
});

/** Puts the evidence of a finished exam together. */
export function makeEvidence(exam: Exam, stock: Stock, content: Content): Alone {
  const whole = {
    format: 'cluster-room-evidence',
    version: 1,
    ...hashesOf(exam, stock, content),
    ...content,
  } as const;
  return { ...whole, checksum: hashOf(whole), signature: null };
}

/** The same of an exam that a server has held; `sign` gets the text that its signature is for. */
export function makeHeldEvidence(
  exam: Exam,
  stock: Stock,
  content: Content & Pick<HeldEvidence, 'held'>,
  sign: (text: string) => HeldEvidence['signature'],
): HeldEvidence {
  const whole = {
    format: 'cluster-room-evidence',
    version: 2,
    ...hashesOf(exam, stock, content),
    ...content,
  } as const;
  const summed = { ...whole, checksum: hashOf(whole) };
  return { ...summed, signature: sign(canonical(summed)) };
}

/** The text that the signature of a held exam is for. */
export const signedText = ({ signature: _, ...whole }: HeldEvidence): string => canonical(whole);

/** Whether the evidence is as it was written. */
export function isUndamaged({ checksum, signature: _, ...whole }: Evidence): boolean {
  return hashOf(whole) === checksum;
}

/** The number by which certificate and evidence are known to belong together. */
export const numberOf = ({ checksum }: Pick<Evidence, 'checksum'>): string =>
  (checksum.match(/.{4}/g) ?? []).join('-');

// Texts may be mended: they decide nothing.
const hashOfExam = ({ text: _, ...rules }: Exam): string => hashOf(rules);
const hashOfItem = ({ text: _, point: __, ...key }: PracticeItem): string => hashOf(key);
const hashOfStock = ({ items, rooms }: Pick<Stock, 'items' | 'rooms'>): string =>
  hashOf({ items: items.map(({ id, objective, point = '' }) => [id, objective, point]), rooms });

/** Something in the evidence that is not as the product finds it; `of`: which task, or whose. */
export interface Difference {
  readonly what: 'exam' | 'item' | 'tasks' | 'time' | 'room' | 'result';
  readonly of: string;
}

/** What came of a room's save: a report, or null when it is not the run of its task. */
export type LivedRooms = ReadonlyMap<string, RoomReport | null>;

/** Marks the exam again and names everything that differs. `rooms`: the saves of the evidence, lived through. */
export function differencesIn(evidence: Evidence, stock: Stock, rooms: LivedRooms): readonly Difference[] {
  const { sitting } = evidence;
  const exam = stock.exams.find(({ id }) => id === evidence.exam.id);
  if (exam === undefined || hashOfExam(exam) !== evidence.exam.hash || sitting.exam !== exam.id)
    return [{ what: 'exam', of: evidence.exam.id }];
  const known = new Map(stock.items.map((item) => [item.id, hashOfItem(item)]));
  const changed = sitting.tasks.filter(
    ({ kind, id }) =>
      kind === 'item' && (evidence.items[id] === undefined || evidence.items[id] !== known.get(id)),
  );
  const found: Difference[] = changed.map(({ id }) => ({ what: 'item', of: id }));
  if (isOfThisStock(evidence, stock))
    found.push(...wronglyDrawn(sitting, beginSitting(exam, stock, sitting.seed)));
  const limit = limitOf(exam) + (evidence.version === 2 ? evidence.held.extraMinutes * 60_000 : 0);
  const end = Math.min(sitting.finishedAt ?? 0, limit);
  for (const task of sitting.tasks)
    if (timesOf(task).some((at) => at > end)) found.push({ what: 'time', of: task.id });
  if ((sitting.finishedAt ?? Number.POSITIVE_INFINITY) > limit) found.push({ what: 'time', of: exam.id });
  // A room without a run counts nothing: then the result shows whether there was one.
  for (const [id, report] of rooms) if (report === null) found.push({ what: 'room', of: id });
  const reports = new Map(
    [...rooms].flatMap(([id, report]) => (report === null ? [] : [[id, report] as const])),
  );
  const withdrawn = evidence.version === 2 ? evidence.held.withdrawn : [];
  const again = mark(exam, sitting, stock, reports, withdrawn);
  if (hashOf(again) !== hashOf(evidence.result)) found.push({ what: 'result', of: pointsOf(again) });
  return found;
}

/** Whether a question bank has the exam rules and the answer keys that the evidence was graded with. */
export function wasGradedWith(evidence: Evidence, { exams, items }: Stock): boolean {
  const exam = exams.find(({ id }) => id === evidence.exam.id);
  return (
    exam !== undefined &&
    hashOfExam(exam) === evidence.exam.hash &&
    Object.entries(evidence.items).every(([id, hash]) =>
      items.some((item) => item.id === id && hashOfItem(item) === hash),
    )
  );
}

/** Whether the tasks can be drawn again: in another release there may be more to draw from. */
export const isOfThisStock = (evidence: Evidence, stock: Stock): boolean =>
  evidence.stock === hashOfStock(stock);

const pointsOf = ({ points }: ExamResult): string => String(points);

function timesOf(task: Task): readonly number[] {
  const times = task.kind === 'item' ? [task.at] : [task.begunAt, task.endedAt];
  return times.filter((at) => at !== null);
}

function wronglyDrawn({ tasks }: Sitting, drawn: Sitting): readonly Difference[] {
  const nameOf = (task: Task | undefined) =>
    task && [task.kind, task.id, task.objective, task.kind === 'room' ? task.seed : ''].join(' ');
  const wrong = tasks.filter((task, index) => nameOf(task) !== nameOf(drawn.tasks[index]));
  const isShort = tasks.length < drawn.tasks.length;
  return [...wrong.map(({ id }) => id), ...(isShort ? [drawn.exam] : [])].map((of) => ({
    what: 'tasks',
    of,
  }));
}
