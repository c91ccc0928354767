import { existsSync, statSync } from 'node:fs';
import { readCustomQuestionBank, readJsonFileAsText, readQuestionBank, selectBankForExam } from '#courseware';
import {
  canRegradeWithBank,
  type ExamEvidence,
  type ExamEvidenceMismatch,
  examEvidenceSchema,
  findExamEvidenceMismatches,
  formatCertificateNumber,
  hasValidChecksum,
  isPerformanceTask,
  isQuiz,
  type QuestionBank,
  wasDrawnFromBank,
} from '#exam';
import { jsonLimits } from '#files';
import { loadArchivedQuestionBanks } from '#released';
import { checkEvidenceSignature, resolvePublicKey } from './check-signature.ts';
import { replayEvidenceLab } from './evidence-labs.ts';
import { exitCodes, type Output, reportLevelErrors, reportUsageError } from './output.ts';

export interface EvidenceCommandOptions {
  readonly key?: string;
  readonly data?: string;
}

/**
 * Runs `sim evidence`, which regrades an exam from its evidence file and verifies the signature. Returns 0 if
 * verification succeeds, 1 if it fails, or 2 if the file is invalid.
 */
export async function runEvidenceCommand(
  path: string,
  options: EvidenceCommandOptions,
  output: Output,
): Promise<number> {
  const expectedKey = await resolvePublicKey(options.key);
  if (!expectedKey.ok) return reportUsageError(output, expectedKey.error);
  const evidenceFile = readEvidence(path, output);
  if (evidenceFile === null) return exitCodes.badInput;
  const folder = options.data;
  const builtIn = readQuestionBank();
  const custom = folder === undefined ? null : readCustomQuestionBank(builtIn, folder);
  if (custom?.ok === false) return reportLevelErrors(output, custom.error);
  const current = selectBankForExam(evidenceFile.exam.id, builtIn, custom?.value ?? null);
  const original = await selectOriginalBank(
    evidenceFile,
    listCandidateBanks(evidenceFile.exam.id, current, folder),
  );
  const questionBank = original ?? current;
  const signature = checkEvidenceSignature(evidenceFile, expectedKey.value);
  // Anyone can sign a file, so only a key that the user has named can vouch for content that is no longer
  // available.
  const isTrusted = signature.isGood && expectedKey.value !== null;
  const checked = await Promise.all(
    evidenceFile.sitting.tasks.map((task) => replayEvidenceLab(evidenceFile, task, folder, isTrusted)),
  );
  const labs = checked.filter((lab) => lab !== null);
  const differences = [
    ...findExamEvidenceMismatches(
      evidenceFile,
      questionBank,
      new Map(labs.map(({ id, report }) => [id, report])),
    ),
    ...findUnexpectedRuns(evidenceFile),
  ].filter(({ what }) => original !== null || !isTrusted || what === 'room');
  const summary = [...summaryLines(evidenceFile, questionBank), `Signature       ${signature.text}`];
  for (const line of [...summary, ...labs.flatMap(({ notes }) => notes)]) output.line(line);
  if (original === null && evidenceFile.version === 2 && signature.isGood)
    output.line(
      `The original version of the exam or its answer keys is unavailable. ${isTrusted ? 'The signature confirms the result.' : 'To verify the signed result, specify --key.'}`,
    );
  for (const difference of differences) output.line(differenceText(difference));
  const isVerified = differences.length === 0 && signature.isGood;
  output.line(isVerified ? 'Verification succeeded.' : 'Verification failed.');
  return isVerified ? exitCodes.ok : exitCodes.notWon;
}

/** Yields the current bank, and then the bank that each release would use for the exam. */
async function* listCandidateBanks(examId: string, current: QuestionBank, folder: string | undefined) {
  yield current;
  for await (const released of loadArchivedQuestionBanks()) {
    // Only a custom exam needs the custom content, which must be validated against the release's own bank.
    const isBuiltIn = released.exams.some(({ id }) => id === examId);
    const custom = isBuiltIn || folder === undefined ? null : readCustomQuestionBank(released, folder);
    yield selectBankForExam(examId, released, custom?.ok ? custom.value : null);
  }
}

/**
 * Selects a bank with the answer keys that graded the exam. Several banks can have them, so it prefers the one
 * that the tasks were drawn from, which can also verify the task selection.
 */
async function selectOriginalBank(
  evidenceFile: ExamEvidence,
  banks: AsyncIterable<QuestionBank>,
): Promise<QuestionBank | null> {
  let fallback: QuestionBank | null = null;
  for await (const bank of banks) {
    if (!canRegradeWithBank(evidenceFile, bank)) continue;
    if (wasDrawnFromBank(evidenceFile, bank)) return bank;
    fallback ??= bank;
  }
  return fallback;
}

/** Reads an evidence file. If it is invalid, reports the error and returns null. */
function readEvidence(path: string, output: Output): ExamEvidence | null {
  const reject = (reason: string) => {
    output.error(`${path}: ${reason}\n  On the exam results page, save the evidence file again.`);
    return null;
  };
  if (!existsSync(path) || !statSync(path).isFile()) return reject('The file was not found.');
  const text = readJsonFileAsText(path, jsonLimits.evidence);
  if (!text.ok) {
    reportLevelErrors(output, [text.error]);
    return null;
  }
  let value: unknown;
  try {
    value = JSON.parse(text.value);
  } catch (error) {
    return reject(`The file is not valid JSON: ${error instanceof Error ? error.message : error}`);
  }
  const shape = examEvidenceSchema.safeParse(value);
  if (!shape.success) {
    const [issue] = shape.error.issues;
    return reject(`This is not a valid evidence file: ${issue?.path.join('.')}: ${issue?.message}`);
  }
  return hasValidChecksum(shape.data)
    ? shape.data
    : reject('The file is damaged. Its checksum does not match its contents.');
}

/** Finds runs that do not belong to a lab that the candidate started. */
function findUnexpectedRuns({ rooms, sitting }: ExamEvidence): readonly ExamEvidenceMismatch[] {
  const started = sitting.tasks.flatMap((task) =>
    task.kind === 'room' && task.begunAt !== null ? [task.id] : [],
  );
  return Object.keys(rooms).flatMap((id) =>
    started.includes(id) ? [] : [{ what: 'room', of: id } as const],
  );
}

function summaryLines(evidenceFile: ExamEvidence, questionBank: QuestionBank): readonly string[] {
  const { result, sitting } = evidenceFile;
  const exam = questionBank.exams.find(({ id }) => id === evidenceFile.exam.id);
  const levels = sitting.tasks.filter(({ kind }) => kind === 'room');
  const tasks = levels.filter(({ id }) => isPerformanceTask(id)).length;
  const taskCount = tasks === 0 ? '' : `${tasks} performance tasks, `;
  return [
    `Exam            ${exam?.text['en']?.title ?? evidenceFile.exam.id}`,
    `Finished        ${new Date(evidenceFile.finishedAt).toISOString()}, after ${Math.ceil((sitting.finishedAt ?? 0) / 60_000)} min`,
    `Number          ${formatCertificateNumber(evidenceFile)}`,
    `Tasks           ${sitting.tasks.length - levels.length} questions, ${taskCount}${levels.length - tasks} labs`,
    `Result          ${result.points} points, ${result.isPassed ? 'passed' : 'not passed'}`,
    ...examSessionLines(evidenceFile),
    ...(wasDrawnFromBank(evidenceFile, questionBank)
      ? []
      : [
          `The task selection was not verified because ${isQuiz(evidenceFile.exam) ? 'an instructor chose the topics of this quiz' : 'this release has a different question bank'}.`,
        ]),
  ];
}

/** Formats the exam session details that a class server adds to the evidence. */
function examSessionLines(evidenceFile: ExamEvidence): readonly string[] {
  if (evidenceFile.version === 1) return [];
  const { title, candidate, extraMinutes, countsLate, withdrawn } = evidenceFile.held;
  return [
    `Exam session    ${title} (candidate: ${candidate})`,
    ...(extraMinutes === 0 ? [] : [`Extra time      ${extraMinutes} min`]),
    ...(countsLate ? ['Late work       Work received after the deadline was accepted.'] : []),
    ...(withdrawn.length === 0 ? [] : [`Withdrawn       ${withdrawn.join(', ')}`]),
  ];
}

function differenceText({ what, of }: ExamEvidenceMismatch): string {
  const texts = {
    exam: `Exam ${of} is not included in this release, or its settings have changed.`,
    item: `Question ${of}: The answer key is different in this release.`,
    tasks: `Task ${of}: This task does not match the task that was selected for the exam.`,
    time: `Task ${of}: The timestamp indicates activity after the exam ended.`,
    room: `Lab ${of}: The run does not belong to this exam.`,
    result: `Result: The recalculated score is ${of} points.`,
  } as const;
  return texts[what];
}
