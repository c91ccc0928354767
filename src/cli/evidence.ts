import { existsSync, statSync } from 'node:fs';
import {
  type Difference,
  differencesIn,
  type Evidence,
  evidenceSchema,
  isOfThisStock,
  isUndamaged,
  numberOf,
  type Stock,
  wasGradedWith,
} from '#exam';
import { jsonLimits } from '#files';
import { findArchivedQuestions } from '#released';
import { checkSignature, namedKey } from './check-signature.ts';
import { checkLab } from './evidence-labs.ts';
import { readOwnStock, stockOf } from './items/own-stock.ts';
import { readStock } from './items/read-stock.ts';
import { exitCodes, type Output, reportLevelErrors, reportUsage } from './output.ts';
import { readJsonText } from './text-file.ts';

export interface EvidenceOptions {
  readonly key?: string;
  readonly data?: string;
}

/**
 * Runs `sim evidence`, which regrades an exam from its evidence file and verifies the signature. Returns 0 if
 * verification succeeds, 1 if it fails, or 2 if the file is invalid.
 */
export async function evidence(path: string, options: EvidenceOptions, output: Output): Promise<number> {
  const named = await namedKey(options.key);
  if (!named.ok) return reportUsage(output, named.error);
  const read = readEvidence(path, output);
  if (read === null) return exitCodes.badInput;
  const folder = options.data;
  const builtIn = readStock();
  const own = folder === undefined ? null : readOwnStock(builtIn, folder);
  if (own?.ok === false) return reportLevelErrors(output, own.error);
  const current = stockOf(read.exam.id, builtIn, own?.value ?? null);
  const matches = (bank: Stock) => wasGradedWith(read, bank);
  const original = matches(current) ? current : await findArchivedQuestions(matches);
  const stock = original ?? current;
  const signature = checkSignature(read, named.value);
  // Anyone can sign a file, so only a key that the user has named can vouch for content that is no longer available.
  const isTrusted = signature.isGood && named.value !== null;
  const checked = await Promise.all(
    read.sitting.tasks.map((task) => checkLab(read, task, folder, isTrusted)),
  );
  const labs = checked.filter((lab) => lab !== null);
  const differences = [
    ...differencesIn(read, stock, new Map(labs.map(({ id, report }) => [id, report]))),
    ...strangeRooms(read),
  ].filter(({ what }) => original !== null || !isTrusted || what === 'room');
  const facts = [...factsOf(read, stock), `Signature       ${signature.text}`];
  for (const line of [...facts, ...labs.flatMap(({ notes }) => notes)]) output.line(line);
  if (original === null && read.version === 2 && signature.isGood)
    output.line(
      `The exam or its answer keys have changed or are unavailable. ${isTrusted ? 'The signature confirms the result.' : 'Use --key to confirm the result by its signature.'}`,
    );
  for (const difference of differences) output.line(differenceText(difference));
  const agrees = differences.length === 0 && signature.isGood;
  output.line(agrees ? 'Verification succeeded.' : 'Verification failed.');
  return agrees ? exitCodes.ok : exitCodes.notWon;
}

/** Reads an evidence file. If it is invalid, reports the error and returns null. */
function readEvidence(path: string, output: Output): Evidence | null {
  const refuse = (why: string) => {
    output.error(`${path}: ${why}\n  Save the evidence file again from the exam results page.`);
    return null;
  };
  if (!existsSync(path) || !statSync(path).isFile()) return refuse('The file was not found.');
  const text = readJsonText(path, jsonLimits.evidence);
  if (!text.ok) {
    reportLevelErrors(output, [text.error]);
    return null;
  }
  let value: unknown;
  try {
    value = JSON.parse(text.value);
  } catch (error) {
    return refuse(`The file is not valid JSON: ${error instanceof Error ? error.message : error}`);
  }
  const shape = evidenceSchema.safeParse(value);
  if (!shape.success) {
    const [issue] = shape.error.issues;
    return refuse(`This is not a valid evidence file: ${issue?.path.join('.')}: ${issue?.message}`);
  }
  return isUndamaged(shape.data)
    ? shape.data
    : refuse('The file is damaged. Its checksum does not match its contents.');
}

/** Finds runs that do not belong to a lab that the candidate started. */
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
    `Tasks           ${sitting.tasks.length - rooms} questions, ${rooms} labs`,
    `Result          ${result.points} points, ${result.isPassed ? 'passed' : 'not passed'}`,
    ...heldFacts(read),
    ...(isOfThisStock(read, stock)
      ? []
      : ['The task selection was not verified because this release has a different question bank.']),
  ];
}

/** Formats the exam session details that a class server adds to the evidence. */
function heldFacts(read: Evidence): readonly string[] {
  if (read.version === 1) return [];
  const { title, candidate, extraMinutes, countsLate, withdrawn } = read.held;
  return [
    `Exam session    ${title} (candidate: ${candidate})`,
    ...(extraMinutes === 0 ? [] : [`Extra time      ${extraMinutes} min`]),
    ...(countsLate ? ['Late work       Work received after the deadline was accepted.'] : []),
    ...(withdrawn.length === 0 ? [] : [`Withdrawn       ${withdrawn.join(', ')}`]),
  ];
}

function differenceText({ what, of }: Difference): string {
  const texts = {
    exam: `Exam ${of} is missing from this release or has different settings.`,
    item: `Question ${of}: The answer key is different in this release.`,
    tasks: `Task ${of}: The exam seed selects a different task.`,
    time: `Task ${of}: The recorded time is after the exam ended.`,
    room: `Lab ${of}: The run does not belong to this exam.`,
    result: `Result: The recalculated score is ${of} points.`,
  } as const;
  return texts[what];
}
