import { simVersion } from '#domain';
import type { Exam, ExamRoom, Proof, Stock } from '#exam';
import type { CompiledLevel } from '#levels';

/** Exams, questions and levels from which sittings are made. */
export interface ExamSource {
  exams(): readonly Exam[];
  /** What an exam draws from. */
  stockOf(examId: string): Stock;
  level(id: string): CompiledLevel | null;
  /** Plays each answer to a question again; null when there is no such question any more. */
  prove(id: string): Promise<Proof | null>;
}

/** All that the tasks of a sitting are drawn from and marked by. It is kept with it: a later release changes nothing. */
export interface FullPaper {
  /** The rules version when the sitting was created. */
  readonly simVersion: number;
  readonly exam: Exam;
  readonly stock: Stock;
  readonly levels: Readonly<Record<string, CompiledLevel>>;
}

/** Gathers what an exam can ask for; null when there is no such exam, or a level of it cannot be read. */
export function fullPaper({ stockOf, level }: ExamSource, examId: string): FullPaper | null {
  const stock = stockOf(examId);
  const exam = stock.exams.find(({ id }) => id === examId);
  if (exam === undefined) return null;
  const asked = exam.tasks.filter(({ rooms }) => rooms > 0).map(({ objective }) => objective);
  const isAsked = ({ objectives }: ExamRoom) => objectives.some((one) => asked.includes(one));
  const levels: Record<string, CompiledLevel> = {};
  for (const { level: id } of stock.rooms.filter(isAsked)) {
    const found = level(id);
    if (found === null) return null;
    levels[id] = found;
  }
  return { simVersion, exam, stock: { ...stock, exams: [exam] }, levels };
}

/** A level as a candidate gets it: without its solution, and without a word that helps. */
export function withoutHelp({ coach: _coach, tempting: _answers, ...level }: CompiledLevel): CompiledLevel {
  const texts = Object.entries(level.texts).map(([language, { twists: _, tempting: __, ...text }]) => {
    const objectives = Object.entries(text.objectives).map(([id, { title }]) => [id, { title, hints: [] }]);
    return [language, { ...text, objectives: Object.fromEntries(objectives), lessons: [] }];
  });
  return {
    ...level,
    isTest: true,
    reference: [],
    objectives: level.objectives.map(({ id }) => ({ id, hints: 0 })),
    texts: Object.fromEntries(texts),
    ...('blunders' in level ? { blunders: [] } : {}),
  };
}
