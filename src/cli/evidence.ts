import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import {
  type Difference,
  differencesIn,
  type Evidence,
  evidenceSchema,
  isOfThisStock,
  isUndamaged,
  numberOf,
  type RoomReport,
  type Stock,
  type Task,
} from '#exam';
import { jsonLimits } from '#files';
import { openAnySave } from '#released';
import { dealLevel } from '#session';
import { checkSignature, namedKey } from './check-signature.ts';
import { readOwnStock, stockOf } from './items/own-stock.ts';
import { readStock } from './items/read-stock.ts';
import { builtInLevels, loadLevel } from './load-level.ts';
import { exitCodes, type Output, reportLevelErrors, reportUsage } from './output.ts';
import { readJsonText } from './text-file.ts';

export interface EvidenceOptions {
  readonly key?: string;
  readonly data?: string;
}

/** `evidence`: marks an exam again from its evidence, and checks its signature. Exit 0 it agrees, 1 it differs, 2 the file is damaged. */
export async function evidence(path: string, options: EvidenceOptions, output: Output): Promise<number> {
  const named = await namedKey(options.key);
  if (!named.ok) return reportUsage(output, named.error);
  const read = readEvidence(path, output);
  if (read === null) return exitCodes.badInput;
  const folder = options.data;
  const builtIn = readStock();
  const own = folder === undefined ? null : readOwnStock(builtIn, folder);
  if (own?.ok === false) return reportLevelErrors(output, own.error);
  const stock = stockOf(read.exam.id, builtIn, own?.value ?? null);
  const rooms = await Promise.all(read.sitting.tasks.map((task) => liveThrough(read, task, folder)));
  const lived = rooms.filter((room) => room !== null);
  const differences = [
    ...differencesIn(read, stock, new Map(lived.map(({ id, report }) => [id, report]))),
    ...strangeRooms(read),
  ];
  const signature = checkSignature(read, named.value);
  const facts = [...factsOf(read, stock), `Signature       ${signature.text}`];
  for (const line of [...facts, ...lived.flatMap(({ notes }) => notes)]) output.line(line);
  for (const difference of differences) output.line(differenceText(difference));
  const agrees = differences.length === 0 && signature.isGood;
  output.line(agrees ? 'The evidence agrees.' : 'The evidence differs.');
  return agrees ? exitCodes.ok : exitCodes.notWon;
}

/** Reads a file of evidence; null when it is damaged, which has been said then. */
function readEvidence(path: string, output: Output): Evidence | null {
  const refuse = (why: string) => {
    output.error(`${path}: ${why}\n  Save the evidence again from the result of the exam.`);
    return null;
  };
  if (!existsSync(path) || !statSync(path).isFile()) return refuse('There is no such file.');
  const text = readJsonText(path, jsonLimits.evidence);
  if (!text.ok) {
    reportLevelErrors(output, [text.error]);
    return null;
  }
  let value: unknown;
  try {
    value = JSON.parse(text.value);
  } catch (error) {
    return refuse(`This is no JSON: ${error instanceof Error ? error.message : error}`);
  }
  const shape = evidenceSchema.safeParse(value);
  if (!shape.success) {
    const [issue] = shape.error.issues;
    return refuse(`This is no evidence of an exam: ${issue?.path.join('.')}: ${issue?.message}`);
  }
  return isUndamaged(shape.data) ? shape.data : refuse('The file is damaged: its checksum does not fit.');
}

interface LivedRoom {
  readonly id: string;
  /** Null: this is not the run of the task. */
  readonly report: RoomReport | null;
  readonly notes: readonly string[];
}

/** Lives through the run of a room; null for a question, and for a room in which nothing was done. */
async function liveThrough(
  { rooms }: Evidence,
  task: Task,
  folder: string | undefined,
): Promise<LivedRoom | null> {
  const { id } = task;
  const save = rooms[id];
  if (task.kind === 'item' || save === undefined) return null;
  const strange = (why: string): LivedRoom => ({ id, report: null, notes: [`Room ${id}: ${why}`] });
  const isBuiltIn = folder === undefined || builtInLevels().includes(id);
  const level = loadLevel(isBuiltIn ? id : join(folder, 'levels', id));
  const known = level.ok ? level.value : null;
  const opened = await openAnySave(save, (one) => (one === id ? known : null));
  if (!opened.ok)
    return strange(`its run cannot be lived through: ${opened.error.code} ${opened.error.path}`);
  const session = opened.value;
  if (session.level.id !== id || session.seed !== task.seed)
    return strange('the run is that of another room.');
  if (session.takenBack() > 0) return strange('something was taken back, which exams do not allow.');
  if (!session.log().every(({ actor }) => actor.startsWith('trainee')))
    return strange('somebody else has acted in it.');
  if (session.base !== null) {
    const notes = [`Room ${id}: played under rules ${session.base.rules}; the world is taken from the save.`];
    return { id, report: session.report(), notes };
  }
  if (known === null || session.level.hash !== dealLevel(known, task.seed).hash)
    return strange('the level is not that of this release.');
  return { id, report: session.report(), notes: [] };
}

/** Runs that belong to no task that was begun. */
function strangeRooms({ rooms, sitting }: Evidence): readonly Difference[] {
  const begun = sitting.tasks.flatMap((task) =>
    task.kind === 'room' && task.begunAt !== null ? [task.id] : [],
  );
  return Object.keys(rooms).flatMap((id) => (begun.includes(id) ? [] : [{ what: 'room', of: id } as const]));
}

function factsOf(read: Evidence, stock: Stock): readonly string[] {
  const { result, sitting } = read;
  const exam = stock.exams.find(({ id }) => id === read.exam.id);
  const rooms = sitting.tasks.filter(({ kind }) => kind === 'room').length;
  return [
    `Exam            ${exam?.text['en']?.title ?? read.exam.id}`,
    `Finished        ${new Date(read.finishedAt).toISOString()}, after ${Math.ceil((sitting.finishedAt ?? 0) / 60_000)} min`,
    `Number          ${numberOf(read)}`,
    `Tasks           ${sitting.tasks.length - rooms} questions, ${rooms} rooms`,
    `Result          ${result.points} points, ${result.isPassed ? 'passed' : 'not passed'}`,
    ...heldFacts(read),
    ...(isOfThisStock(read, stock)
      ? []
      : ['The questions of this release are others: the draw of the tasks is not checked.']),
  ];
}

/** What a class server says of an exam that it has held. */
function heldFacts(read: Evidence): readonly string[] {
  if (read.version === 1) return [];
  const { title, candidate, extraMinutes, countsLate, withdrawn } = read.held;
  return [
    `Held            ${title}, for ${candidate}`,
    ...(extraMinutes === 0 ? [] : [`Extra time      ${extraMinutes} min`]),
    ...(countsLate ? ['Late            what came after the end counts'] : []),
    ...(withdrawn.length === 0 ? [] : [`Withdrawn       ${withdrawn.join(', ')}`]),
  ];
}

function differenceText({ what, of }: Difference): string {
  const texts = {
    exam: `There is no exam ${of} with these rules in this release.`,
    item: `Question ${of}: its key is another one in this release.`,
    tasks: `Task ${of}: the seed draws another one.`,
    time: `Task ${of}: its time is after the end of the exam.`,
    room: `Room ${of}: the run does not belong to the exam.`,
    result: `Result: marked again it is ${of} points.`,
  } as const;
  return texts[what];
}
