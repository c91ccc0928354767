import type { ExamQuestion } from '#exam';

/** Loads a retired built-in question. Returns null if there is none with this ID. */
export async function loadRetiredQuestion(id: string): Promise<ExamQuestion | null> {
  const { retired } = await import('virtual:retired-items');
  return retired.find((item) => item.id === id) ?? null;
}

/** Loads an active or retired built-in question. Returns null if there is none with this ID. */
export async function loadBuiltInQuestion(id: string): Promise<ExamQuestion | null> {
  const { stock } = await import('virtual:question-bank');
  if (Object.hasOwn(stock.successors ?? {}, id)) return loadRetiredQuestion(id);
  return stock.items.find((item) => item.id === id) ?? null;
}
