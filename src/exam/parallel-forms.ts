import type { ExamObjective, ExamQuestion } from './question-schema.ts';

export type Assessment = 'pretest' | 'posttest';

/** The number of questions in each form. */
export const FORM_LENGTH = 12;

export const formNames = ['A', 'B'] as const;
export type FormName = (typeof formNames)[number];

/** The questions of the pretest and posttest. They are not part of the question bank. */
export interface ParallelForms {
  /** The modules of the core course, in teaching order. */
  readonly objectives: readonly ExamObjective[];
  /** Both forms. A question and its counterpart in the other form have the same `point`. */
  readonly items: readonly ExamQuestion[];
}

/** An attempt's seed selects its form, so the form needs no storage of its own. */
export const getFormOfSeed = (seed: number): FormName => (seed % 2 === 0 ? 'A' : 'B');

/** Returns the nearest seed that selects a form. */
export const toFormSeed = (seed: number, form: FormName): number =>
  seed - (seed % 2) + formNames.indexOf(form);

export const getOtherForm = (form: FormName): FormName => (form === 'A' ? 'B' : 'A');

/** Removes the questions of the form that the seed does not select. */
export const selectFormQuestions = (items: readonly ExamQuestion[], seed: number): readonly ExamQuestion[] =>
  items.filter(({ form }) => form === undefined || form === getFormOfSeed(seed));
