import type { Exam } from './exam-schema.ts';
import type { ExamObjective, ExamQuestion, Syllabus } from './question-schema.ts';

/** A level that can be used as an exam task. */
export interface ExamLab {
  readonly level: string;
  readonly objectives: readonly string[];
  /** The estimated duration. */
  readonly minutes: number;
  /** The `point` of each question that reveals the solution. */
  readonly points?: readonly string[];
}

/** A fact that an answer key rests on, and its public sources. Both are in English. */
export interface FactCitation {
  readonly statement: string;
  readonly sources: readonly string[];
}

/** The questions, labs and exam definitions, as delivered to the browser. */
export interface QuestionBank {
  readonly objectives: readonly ExamObjective[];
  readonly outside?: Syllabus['outside'];
  readonly supplements?: Syllabus['supplements'];
  readonly items: readonly ExamQuestion[];
  /** The active question that is closest to each retired question, by retired question ID. */
  readonly successors?: Readonly<Record<string, string>>;
  readonly rooms: readonly ExamLab[];
  readonly exams: readonly Exam[];
}
