import type { LabDefinition } from '#scenarios';
import { toQuestionSetup } from './question-setup.ts';
import { unwrapOrThrow } from './read-question-bank.ts';
import { listBuiltInQuestionFiles, readExamObjectives, readQuestionFile } from './read-questions.ts';

/** Reads the simulator setup for trying each built-in question, keyed by question ID. */
export function readQuestionSetups(): Readonly<Record<string, LabDefinition>> {
  const objectives = unwrapOrThrow(readExamObjectives());
  const questions = listBuiltInQuestionFiles().flatMap((path) =>
    unwrapOrThrow(readQuestionFile(path, objectives)),
  );
  return Object.fromEntries(questions.map(({ item }) => [item.id, toQuestionSetup(item)]));
}
