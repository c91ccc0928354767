import type { QuestionBank } from '#exam';
import { type CompiledLevel, levelHashOf } from '#levels';

/**
 * Removes the reference solution, which does not affect the level's hash. Also extends the time limit of an
 * even-numbered level, which does.
 */
export function editLevel(level: CompiledLevel): CompiledLevel {
  if (!/^\d[02468]/.test(level.id)) return { ...level, reference: [] };
  const setup = { ...level.setup, deadlineMs: level.setup.deadlineMs + 60_000 };
  return { ...level, reference: [], setup, hash: levelHashOf({ ...level, setup }) };
}

/** Shifts every answer key to the next option. */
export function editQuestions(bank: QuestionBank): QuestionBank {
  const items = bank.items.map((item) => ({
    ...item,
    options: item.options.map((option, index, all) => ({
      ...option,
      isRight: all.at(index - 1)?.isRight === true,
    })),
  }));
  return { ...bank, items };
}
