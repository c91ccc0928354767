import {
  type ExamQuestion,
  isSimulatedQuestion,
  type QuestionBank,
  type QuestionDefinition,
  type QuestionSimulation,
  selectCoreContent,
} from '#exam';
import { selectTranslation } from '#i18n/languages';
import type { Result } from '#kernel';
import type { LevelError } from '#levels';
import { openCacheEntry } from '../cache/content-cache.ts';
import { formatLevelError } from '../errors.ts';
import { renderBankExhibits, toQuestionExhibit } from './deliver-exhibits.ts';
import { listBuiltInLabs, readBuiltInExams } from './read-exams.ts';
import {
  type LocatedQuestion,
  listBuiltInQuestionFiles,
  listRetiredQuestionFiles,
  readObjectivesAndExclusions,
  readQuestionFile,
} from './read-questions.ts';
import { findSuccessors } from './successors.ts';

/** Converts a question to the form that the browser uses, without the steps that validate its answer key. */
export function toExamQuestion({ item }: LocatedQuestion): ExamQuestion {
  const {
    id,
    kind,
    objective,
    point,
    study,
    screen,
    given,
    steps = [],
    options,
    text,
    cites,
    handbook,
  } = item;
  return {
    id,
    kind,
    objective,
    ...(point === undefined ? {} : { point }),
    ...(study === undefined ? {} : { study: study.id }),
    ...(screen === undefined || given === undefined ? {} : { screen: { ...screen, given, steps } }),
    ...toQuestionExhibit(item),
    reference: {
      ...(handbook === undefined ? {} : { handbook }),
      facts: cites,
      ...(given === undefined && { isSourceOnly: true }),
    },
    options: options.map(({ id: option, right, at }) => ({
      id: option,
      isRight: right === true,
      ...(at === undefined ? {} : { at }),
    })),
    text: study === undefined ? text : withCaseStudy(text, study),
  };
}

/** Copies the case study text into the question, because the question can be asked on its own. */
const withCaseStudy = (
  text: QuestionDefinition['text'],
  study: NonNullable<QuestionDefinition['study']>,
): ExamQuestion['text'] =>
  Object.fromEntries(
    Object.entries(text).map(([language, translation]) => {
      const story = selectTranslation(study.text, language);
      return [language, story === undefined ? translation : { ...translation, story }];
    }),
  );

/**
 * Reads the built-in questions, labs and exams exactly as the browser receives them. A release archives the same
 * data, because an exam in progress finds its bank by hash. Throws if any are invalid.
 */
export function readQuestionBank(): QuestionBank {
  return readCompiledQuestions().bank;
}

interface CompiledQuestions {
  readonly bank: QuestionBank;
  readonly retired: readonly ExamQuestion[];
  /** The simulation of each active or retired question, by question ID. */
  readonly simulations: Readonly<Record<string, QuestionSimulation>>;
}

let compiled: CompiledQuestions | undefined;

/** Reads the built-in questions once per process, from the cache if their files are unchanged. */
export function readCompiledQuestions(): CompiledQuestions {
  if (compiled === undefined) {
    const entry = openCacheEntry<CompiledQuestions>('questions', ['items', 'exams', 'levels']);
    compiled = entry.read() ?? entry.write(compileQuestions());
  }
  return compiled;
}

function compileQuestions(): CompiledQuestions {
  const syllabus = unwrapOrThrow(readObjectivesAndExclusions());
  const activeQuestions = readBuiltInQuestions(listBuiltInQuestionFiles());
  const retiredQuestions = readBuiltInQuestions(listRetiredQuestionFiles());
  const content = {
    ...syllabus,
    items: activeQuestions.map(toExamQuestion),
    rooms: listBuiltInLabs(),
  };
  const bank = renderBankExhibits({ ...content, exams: unwrapOrThrow(readBuiltInExams(content)) });
  if (!bank.ok) throw new Error(bank.error.join('\n'));
  const retiredBank = renderBankExhibits({ ...bank.value, items: retiredQuestions.map(toExamQuestion) });
  if (!retiredBank.ok) throw new Error(retiredBank.error.join('\n'));
  const retired = retiredBank.value.items;
  const simulations = [...activeQuestions, ...retiredQuestions]
    .map(({ item }) => item)
    .filter(isSimulatedQuestion)
    .map(
      ({ id, kind, given, steps, goal, combined, options }) =>
        [id, { kind, given, steps, goal, combined, options }] as const,
    );
  return {
    bank: { ...bank.value, successors: findSuccessors(retired, selectCoreContent(bank.value).items) },
    retired,
    simulations: Object.fromEntries(simulations),
  };
}

/** Reads built-in question files. Throws if any are invalid. */
export function readBuiltInQuestions(files: readonly string[]): readonly LocatedQuestion[] {
  const { objectives } = unwrapOrThrow(readObjectivesAndExclusions());
  return files.flatMap((path) => unwrapOrThrow(readQuestionFile(path, objectives)));
}

/** Returns the result's value, or throws an error that lists all of its errors. */
export function unwrapOrThrow<T>(read: Result<T, readonly LevelError[]>): T {
  if (!read.ok) throw new Error(read.error.map(formatLevelError).join('\n'));
  return read.value;
}
