import type { ExamQuestion } from '#exam';

const subjectOf = (fact = '') => fact.slice(0, fact.indexOf('-') + 1);

/**
 * Rates how well a question replaces a retired one. A shared fact outweighs all other similarities. Shared
 * option IDs, which identify a revised question, only break ties.
 */
function rateSimilarity(retired: ExamQuestion, active: ExamQuestion): number {
  const [before = [], now = []] = [retired.reference?.facts, active.reference?.facts];
  const sharedFacts = before.filter((fact) => now.includes(fact)).length;
  const sharedOptions = retired.options.filter(({ id }) => active.options.some((one) => one.id === id));
  return (
    sharedFacts * 8 +
    (retired.objective === active.objective ? 4 : 0) +
    (subjectOf(before[0]) === subjectOf(now[0]) ? 2 : 0) +
    (active.study === undefined ? 1 : 0) +
    sharedOptions.length / 10
  );
}

/** Maps the ID of each retired question to the ID of the most similar active question. */
export function findSuccessors(
  retired: readonly ExamQuestion[],
  active: readonly ExamQuestion[],
): Readonly<Record<string, string>> {
  const findClosest = (question: ExamQuestion) =>
    active
      .map((one) => ({ id: one.id, similarity: rateSimilarity(question, one) }))
      .reduce((best, one) => (one.similarity > best.similarity ? one : best));
  return Object.fromEntries(retired.map((question) => [question.id, findClosest(question).id]));
}
