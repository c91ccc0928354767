import type { Stock } from '#exam';
import type { CompiledLevel } from '#levels';
import type { ExamSource } from '#server';
import { type Output, reportLevelErrors } from '../output.ts';
import { readOwnContent, stockOf } from './own-stock.ts';
import { proveApart } from './prove-apart.ts';
import { readStock } from './read-stock.ts';

/** What a class server makes sittings of: the exams of the product, and those that lie beside its data. */
export function examSource(
  folder: string,
  levelOf: (id: string) => CompiledLevel | null,
  output: Output,
): ExamSource {
  // All questions take a second to read, so they are read when the first sitting is made.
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
