import type { Stock } from '#exam';
import type { CompiledLevel } from '#levels';
import type { ExamSource } from '#server';
import { type Output, reportLevelErrors } from '../output.ts';
import { readOwnContent, stockOf } from './own-stock.ts';
import { proveApart } from './prove-apart.ts';
import { readStock } from './read-stock.ts';

/** Provides the built-in exams and the data folder's custom exams to a class server. */
export function examSource(
  folder: string,
  levelOf: (id: string) => CompiledLevel | null,
  output: Output,
): ExamSource {
  // Reading all questions takes about a second, so defer it until they are first needed.
  let known: Stock | null = null;
  const builtIn = () => {
    known ??= readStock();
    return known;
  };
  const own = (): Stock | null => {
    const { stock, errors, skipped } = readOwnContent(builtIn(), folder);
    reportLevelErrors(output, [...errors, ...skipped]);
    return stock;
  };
  return {
    exams: () => [...(own()?.exams ?? []), ...builtIn().exams],
    stockOf: (examId) => stockOf(examId, builtIn(), own()),
    level(id) {
      const level = levelOf(id);
      if (level === null || !('blunders' in level)) return level;
      const { blunders: _, ...playable } = level;
      return playable;
    },
    prove: (id) => proveApart(id, folder),
  };
}
