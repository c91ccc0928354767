import { type LmsPackageConfig, listExamInteractions, type ScormInteraction } from '#lms';
import { readGradedExamEvidence } from '../exam/grade-and-store-exam.ts';
import { loadBankForGradedExam } from '../exam/question-bank.ts';
import type { KeyValueStore } from '../store/key-value-store.ts';

/** Returns a graded attempt's interactions, or null if its evidence is stored in a different browser. */
export async function loadInteractions(
  store: KeyValueStore,
  { version, language }: LmsPackageConfig,
  number: string,
): Promise<readonly ScormInteraction[] | null> {
  const evidence = await readGradedExamEvidence(store, number);
  if (evidence === null) return null;
  const { exams, items } = await loadBankForGradedExam(evidence);
  const exam = exams.find(({ id }) => id === evidence.exam.id);
  return exam === undefined ? null : listExamInteractions(version, evidence, exam, items, language);
}
