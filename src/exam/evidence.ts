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
  /** The hash of the question bank from which the tasks were drawn. */
  stock: hash,
  /** The hash of each question in the exam, by question ID. */
  items: z.record(z.string(), hash),
  /** Wall-clock times in ms. */
  begunAt: z.number(),
  finishedAt: z.number(),
  sitting: sittingSchema,
  /** The saves of the labs that were started, by level ID. */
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

/** Detects corruption but not tampering, because anyone who edits the file can recompute it. */
const checksum = hash;

/** The fields that the class server adds for a hosted exam. */
const heldSchema = z.strictObject({
  title: z.string(),
  candidate: z.string(),
  extraMinutes: z.int().min(0),
  /** Whether the instructor has accepted late submissions. */
  countsLate: z.boolean(),
  /** The IDs of the tasks that are excluded from grading. */
  withdrawn: z.array(z.string()).readonly(),
  /** When the latest answer or run reached the server, by task ID. */
  arrived: z.record(z.string(), z.number()),
});

/** An Ed25519 signature over the rest of the file. */
const signatureSchema = z.strictObject({ key: z.string().max(100), value: z.string().max(200) });

const format = z.literal('cluster-room-evidence');

/** The record of a finished exam. Anyone with the same release can use it to regrade the exam. */
export const evidenceSchema = z.discriminatedUnion('version', [
  // A self-administered exam has no server to sign it.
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

/** The fields that the caller supplies. The others are computed. */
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

/** Creates the unsigned evidence for a finished exam. */
export function makeEvidence(exam: Exam, stock: Stock, content: Content): Alone {
  const whole = {
    format: 'cluster-room-evidence',
    version: 1,
    ...hashesOf(exam, stock, content),
    ...content,
  } as const;
  return { ...whole, checksum: hashOf(whole), signature: null };
}

/** Creates the evidence for a hosted exam. `sign` receives the canonical text to sign. */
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

/** Returns the text that the signature covers. */
export const signedText = ({ signature: _, ...whole }: HeldEvidence): string => canonical(whole);

export function isUndamaged({ checksum, signature: _, ...whole }: Evidence): boolean {
  return hashOf(whole) === checksum;
}

/** Formats the checksum as the number that links a certificate to its evidence file. */
export const numberOf = ({ checksum }: Pick<Evidence, 'checksum'>): string =>
  (checksum.match(/.{4}/g) ?? []).join('-');

// Texts do not affect grading. They are excluded from the hashes so that they can be corrected.
const hashOfExam = ({ text: _, ...rules }: Exam): string => hashOf(rules);
const hashOfItem = ({ text: _, point: __, ...key }: PracticeItem): string => hashOf(key);
const hashOfStock = ({ items, rooms }: Pick<Stock, 'items' | 'rooms'>): string =>
  hashOf({ items: items.map(({ id, objective, point = '' }) => [id, objective, point]), rooms });

/** A discrepancy found while verifying evidence. `of` is the task ID, the exam ID or the recomputed score. */
export interface Difference {
  readonly what: 'exam' | 'item' | 'tasks' | 'time' | 'room' | 'result';
  readonly of: string;
}

/** The report for each replayed lab, or null if the save is not a valid run of that task. */
export type LivedRooms = ReadonlyMap<string, RoomReport | null>;

/**
 * Regrades the exam and lists every discrepancy. `labs` holds the results of replaying the saves in the
 * evidence.
 */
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
  // A lab without a save scores 0, so a removed save is detected as a mismatch in the result.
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

/** Whether the draw can be reproduced with this question bank. Another release may contain more questions. */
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
