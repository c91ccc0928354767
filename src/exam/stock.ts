import type { Exam } from './exam-schema.ts';
import type { ExamObjective, PracticeItem, Syllabus } from './item-schema.ts';

/** A level that can be used as an exam task. */
export interface ExamRoom {
  readonly level: string;
  readonly objectives: readonly string[];
  /** The estimated duration. */
  readonly minutes: number;
}

/** The questions, labs and exam definitions, as delivered to the browser. */
export interface Stock {
  readonly objectives: readonly ExamObjective[];
  readonly outside?: Syllabus['outside'];
  readonly items: readonly PracticeItem[];
  readonly rooms: readonly ExamRoom[];
  readonly exams: readonly Exam[];
}
