import { type LmsPackageConfig, listExamInteractions, type ScormInteraction } from '#lms';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';
import { readGradedExamEvidence } from '../study/exam/grade-and-store-exam.ts';
import { loadBankForGradedExam } from '../study/exam/question-bank.ts';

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
