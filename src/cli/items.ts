import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  formatObjectiveCoverageTable,
  formatStatistics,
  getFormFile,
  type LocatedQuestion,
  levelsRoot,
  listBuiltInLabs,
  listBuiltInLevelIds,
  listBuiltInQuestionFiles,
  listCustomQuestionFiles,
  listModuleObjectives,
  listNonConflictingCustomLevelFolders,
  listRetiredQuestionFiles,
  loadLevel,
  measureBlindScores,
  measureExams,
  measureParallelForm,
  measureShares,
  missesTarget,
  type QuestionFindings,
  type QuestionOrigin,
  readBuiltInExams,
  readBuiltInQuestions,
  readCustomExamContent,
  readCustomObjectives,
  readCustomQuestionBank,
  readExamObjectives,
  readQuestionBank,
  readQuestionFile,
  selectRetiredQuestionsFor,
  toExamQuestion,
} from '#courseware';
import { type ExamObjective, formNames, isSimulatedQuestion, type QuestionBank } from '#exam';
import { err, ok, type Result } from '#kernel';
import type { LevelError } from '#levels';
import { checkQuestions } from './check-questions.ts';
import { exitCodes, type Output, reportLevelErrors, reportUsageError } from './output.ts';

export interface ValidateQuestionsOptions {
  readonly only?: string;
  readonly data?: string;
  readonly explain?: boolean;
  readonly keysOnly?: boolean;
}

type SelectedQuestion = LocatedQuestion & { readonly origin: QuestionOrigin; readonly path: string };
type ReadResult<T> = Result<T, readonly LevelError[]>;

interface Banks {
  readonly builtIn: QuestionBank;
  /** The data folder's exams and everything that they draw from, or null without a data folder. */
  readonly custom: QuestionBank | null;
}

/** Progress is reported after this many questions. */
const PROGRESS_STEP = 100;

/**
 * Runs `sim items`, which validates all questions and exams, or only the questions in the specified files
 * and the data folder's exams.
 * Returns 0 on success, 1 if an answer key is wrong or built-in content misses the quality standard, or 2 if a
 * file is invalid.
 */
export async function runValidateQuestionsCommand(
  files: readonly string[],
  options: ValidateQuestionsOptions,
  output: Output,
): Promise<number> {
  const { only, data } = options;
  if (data !== undefined && !existsSync(data))
    return reportUsageError(output, {
      message: `The folder "${data}" was not found.`,
      remedy: "Set --data to the class server's data folder.",
    });
  const objectives = readAllObjectives(data);
  if (!objectives.ok) return reportLevelErrors(output, objectives.error);
  const read = readQuestions(files, options, objectives.value);
  if (!read.ok) return reportLevelErrors(output, read.error);
  const questions = read.value.filter(({ item }) => only === undefined || item.id === only);
  if (only !== undefined && questions.length === 0)
    return reportUsageError(output, {
      message: `The question "${only}" was not found.`,
      remedy: 'Set --only to the ID of an existing question.',
    });
  // Validating the answer keys is slow, so errors in the files are reported first.
  const banks = files.length === 0 && only === undefined ? readBanks(questions, data) : ok(null);
  if (!banks.ok) return reportLevelErrors(output, banks.error);
  const findings = await checkWithProgress(questions, options, output);
  if (!findings.ok) return reportLevelErrors(output, findings.error);
  const collect = (part: keyof QuestionFindings) => findings.value.flatMap((found) => found[part]);
  const [keyErrors, qualityErrors] = [collect('keyErrors'), collect('qualityErrors')];
  const explanation = options.explain === true ? collect('explanation') : [];
  for (const line of [...explanation, ...keyErrors, ...qualityErrors, ...collect('warnings')])
    output.line(line);
  const missedInBank = banks.value === null ? 0 : reportBank(banks.value, questions, data, output);
  const others = questions.filter(({ origin }) => origin !== 'parallelForm');
  if (files.length > 0 && only === undefined && others.length > 0)
    for (const line of formatStatistics([...measureShares(others), ...measureBlindScores(others)]))
      output.line(line);
  const missed = missedInBank + (only === undefined ? reportParallelForms(questions, output) : 0);
  const sourceOnly = questions.filter(({ item }) => !isSimulatedQuestion(item)).length;
  if (sourceOnly > 0) output.line(`Questions without "given", whose keys were not simulated: ${sourceOnly}.`);
  if (qualityErrors.length + missed > 0) output.line(`Quality errors: ${qualityErrors.length + missed}.`);
  output.line(`Questions checked: ${questions.length}. Answer key errors: ${keyErrors.length}.`);
  const exams =
    banks.value === null && data !== undefined ? readCustomQuestionBank(readQuestionBank(), data) : ok(null);
  if (!exams.ok) return reportLevelErrors(output, exams.error);
  return keyErrors.length + qualityErrors.length + missed === 0 ? exitCodes.ok : exitCodes.notWon;
}

/** Reads the specified files, or all built-in and custom question files if there are none. */
function readQuestions(
  files: readonly string[],
  { data, only }: ValidateQuestionsOptions,
  objectives: readonly ExamObjective[],
): ReadResult<readonly SelectedQuestion[]> {
  const builtIn = new Map<string, QuestionOrigin>([
    ...listBuiltInQuestionFiles().map((path) => [path, 'active'] as const),
    ...formNames.map((form) => [getFormFile(form), 'parallelForm'] as const),
    ...listRetiredQuestionFiles().map((path) => [path, 'retired'] as const),
  ]);
  const listAll = () => [
    ...[...builtIn.keys()].filter((path) => only === undefined || readFileSync(path).includes(only)),
    ...(data === undefined ? [] : listCustomQuestionFiles(data)),
  ];
  const questions: SelectedQuestion[] = [];
  const errors: LevelError[] = [];
  for (const path of files.length > 0 ? files : listAll()) {
    const origin = builtIn.get(resolve(path)) ?? 'custom';
    const read = readQuestionFile(path, origin === 'parallelForm' ? listModuleObjectives() : objectives);
    if (read.ok)
      questions.push(...read.value.map((question) => ({ ...question, origin, path: resolve(path) })));
    else errors.push(...read.error);
  }
  return errors.length > 0 ? err(errors) : ok(questions);
}

async function checkWithProgress(
  questions: readonly SelectedQuestion[],
  options: ValidateQuestionsOptions,
  output: Output,
): Promise<ReadResult<readonly QuestionFindings[]>> {
  let reported = 0;
  const results = await checkQuestions(questions, options, (count) => {
    if (count < reported + PROGRESS_STEP) return;
    reported += PROGRESS_STEP;
    output.line(`Simulated ${reported} of ${questions.length} questions.`);
  });
  const errors = results.flatMap((checked) => (checked.ok ? [] : checked.error));
  return errors.length > 0
    ? err(errors)
    : ok(results.flatMap((checked) => (checked.ok ? checked.value : [])));
}

/** Prints the coverage of the objectives and the built-in bank's statistics. Returns the missed targets. */
function reportBank(
  { builtIn, custom }: Banks,
  questions: readonly SelectedQuestion[],
  data: string | undefined,
  output: Output,
): number {
  const from = (origin: QuestionOrigin) => questions.filter((question) => question.origin === origin);
  const active = from('active');
  const levels = [
    ...listBuiltInLevelIds().map((id) => join(levelsRoot, id)),
    ...(data === undefined ? [] : listNonConflictingCustomLevelFolders(data)),
  ];
  const inUse = [...active, ...from('custom')].map(({ item }) => item);
  const studies = new Set(active.flatMap(({ item }) => item.study?.id ?? []));
  const statistics = [...measureShares(active), ...measureBlindScores(active), ...measureExams(builtIn)];
  for (const line of [
    ...formatObjectiveCoverageTable((custom ?? builtIn).objectives, inUse, levels),
    `Built-in questions: ${active.length} active, ${from('retired').length} retired. Case studies: ${studies.size}.`,
    ...formatStatistics(statistics),
    ...(custom === null ? [] : listRetiredQuestionWarnings(custom)),
  ])
    output.line(line);
  return statistics.filter(missesTarget).length;
}

/** Prints the statistics of the parallel forms among the questions. Returns the missed targets. */
function reportParallelForms(questions: readonly SelectedQuestion[], output: Output): number {
  if (!questions.some(({ origin }) => origin === 'parallelForm')) return 0;
  const active = questions.filter(({ origin }) => origin === 'active');
  const files = listBuiltInQuestionFiles();
  const hasWholeBank = files.every((file) => active.some(({ path }) => path === file));
  const bank = hasWholeBank ? active : readBuiltInQuestions(files);
  const statistics = formNames.flatMap((name) => {
    const form = questions.filter(({ path }) => path === getFormFile(name));
    return form.length === 0 ? [] : measureParallelForm(name, form, bank);
  });
  for (const line of formatStatistics(statistics)) output.line(line);
  return statistics.filter(missesTarget).length;
}

function listRetiredQuestionWarnings({ exams, items }: QuestionBank): readonly string[] {
  return exams
    .filter((exam) => selectRetiredQuestionsFor(exam, items).length > 0)
    .map(
      ({ id }) =>
        `Warning: The exam ${id} requests more questions than are active, so it includes retired ones. Request fewer questions, or add your own.`,
    );
}

/** Builds the question banks. Fails if an exam or a custom level is invalid. */
function readBanks(questions: readonly SelectedQuestion[], data: string | undefined): ReadResult<Banks> {
  const objectives = readExamObjectives();
  if (!objectives.ok) return objectives;
  const items = questions.filter(({ origin }) => origin === 'active').map(toExamQuestion);
  const content = { objectives: objectives.value, items, rooms: listBuiltInLabs() };
  const exams = readBuiltInExams(content);
  if (!exams.ok) return exams;
  const builtIn = { ...content, exams: exams.value };
  if (data === undefined) return ok({ builtIn, custom: null });
  const { stock, errors, skipped } = readCustomExamContent(builtIn, data);
  const levelErrors = listNonConflictingCustomLevelFolders(data).flatMap((path) => {
    const level = loadLevel(path);
    return !level.ok && level.error.kind === 'level' ? level.error.errors : [];
  });
  const allErrors = [...levelErrors, ...errors, ...skipped];
  return allErrors.length > 0 ? err(allErrors) : ok({ builtIn, custom: stock });
}

/** Reads the built-in exam objectives and any custom ones in the data folder. */
function readAllObjectives(folder: string | undefined): ReturnType<typeof readExamObjectives> {
  const builtIn = readExamObjectives();
  const custom = folder === undefined ? ok([]) : readCustomObjectives(folder);
  return builtIn.ok && custom.ok ? ok([...builtIn.value, ...custom.value]) : builtIn.ok ? custom : builtIn;
}
