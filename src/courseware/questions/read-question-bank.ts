import type { ExamQuestion, QuestionBank, QuestionDefinition } from '#exam';
import type { Result } from '#kernel';
import type { LevelError } from '#levels';
import { formatLevelError } from '../errors.ts';
import { toQuestionExhibit } from './deliver-exhibits.ts';
import { listBuiltInLabs, readBuiltInExams } from './read-exams.ts';
import {
  type LocatedQuestion,
  listBuiltInQuestionFiles,
  readObjectivesAndExclusions,
  readQuestionFile,
} from './read-questions.ts';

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
    ...(screen === undefined ? {} : { screen: { ...screen, given, steps } }),
    ...toQuestionExhibit(item),
    reference: { ...(handbook === undefined ? {} : { handbook }), facts: cites },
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
      const story = study.text[language];
      return [language, story === undefined ? translation : { ...translation, story }];
    }),
  );

/**
 * Reads the built-in questions, labs and exams in the form that the browser uses. Throws if any are invalid.
 */
export function readQuestionBank(): QuestionBank {
  const { objectives, outside } = unwrapOrThrow(readObjectivesAndExclusions());
  const items = readBuiltInQuestions(listBuiltInQuestionFiles()).map(toExamQuestion);
  const questionBank = { objectives, outside, items, rooms: listBuiltInLabs() };
  return { ...questionBank, exams: unwrapOrThrow(readBuiltInExams(questionBank)) };
}

/** Reads built-in question files. Throws if any are invalid. */
export function readBuiltInQuestions(files: readonly string[]): readonly LocatedQuestion[] {
  const { objectives } = unwrapOrThrow(readObjectivesAndExclusions());
  return files.flatMap((path) => unwrapOrThrow(readQuestionFile(path, objectives)));
}

/** Returns the result's value, or throws an error that lists all of its errors. */
function unwrapOrThrow<T>(read: Result<T, readonly LevelError[]>): T {
  if (!read.ok) throw new Error(read.error.map(formatLevelError).join('\n'));
  return read.value;
}
