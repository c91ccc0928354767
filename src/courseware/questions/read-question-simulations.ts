import type { QuestionSimulation } from '#exam';
import { readBuiltInQuestions } from './read-question-bank.ts';
import { listBuiltInQuestionFiles, listRetiredQuestionFiles } from './read-questions.ts';

/** Reads the simulation of each active or retired built-in question, keyed by question ID. */
export function readQuestionSimulations(): Readonly<Record<string, QuestionSimulation>> {
  const questions = readBuiltInQuestions([...listBuiltInQuestionFiles(), ...listRetiredQuestionFiles()]);
  return Object.fromEntries(
    questions.map(({ item: { id, kind, given, steps, goal, combined, options } }) => [
      id,
      { kind, given, steps, goal, combined, options },
    ]),
  );
}
