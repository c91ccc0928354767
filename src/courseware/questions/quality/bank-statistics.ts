import type { ExamQuestion, QuestionBank, QuestionDefinition } from '#exam';
import { translatedLanguageIds } from '#i18n/languages';
import { toExamQuestion } from '../read-question-bank.ts';
import type { LocatedQuestion } from '../read-questions.ts';
import { blindStrategies, getBlindChance, mean, type Strategy } from './blind-strategies.ts';
import { drawForms, findPassRequirement, getAverageOverlap, getPassChance } from './exam-statistics.ts';

/** A measured share from 0 to 1, with the bound that the built-in question bank must meet. */
export interface Statistic {
  readonly name: string;
  readonly value: number;
  readonly min?: number;
  readonly max?: number;
}

const MIN_STEM_WORDS = 30;
const REQUIREMENT = /\b(you need|you must|you want|you plan to|must be able)\b/i;
const CONSTRAINT =
  /\b(without|must (?!be able)|cannot|least|fewest|minimum|minimize|as \w+ as possible|only|while|but|even (if|when)|requirements?|no (other|more|additional))\b/i;
const DECISION = /\bshould (you|your|be|it|the|they)\b[^?]*\?/i;

/**
 * Whether the English text gives a situation, a requirement and a constraint, and asks for a decision. In a
 * case study, the background text is the situation.
 */
export function isDecisionQuestion({ text, study }: QuestionDefinition): boolean {
  const question = text['en']?.question ?? '';
  const hasSituation = study !== undefined || question.split(/\s+/).length >= MIN_STEM_WORDS;
  // The requirement is removed first, so that its own wording cannot also count as the constraint.
  const rest = question.replace(REQUIREMENT, '');
  return hasSituation && rest !== question && CONSTRAINT.test(rest) && DECISION.test(question);
}

/** Measures the mix of question styles. */
export function measureShares(questions: readonly LocatedQuestion[]): readonly Statistic[] {
  const shareOf = (matches: (item: QuestionDefinition) => boolean) =>
    mean(questions.map(({ item }) => Number(matches(item))));
  return [
    { name: 'Decision questions', value: shareOf(isDecisionQuestion), min: 0.7 },
    { name: 'With an exhibit', value: shareOf(({ exhibit }) => exhibit !== undefined), min: 0.25 },
    {
      name: 'Choose two, ordering, matching or hot area',
      value: shareOf(({ kind }) => kind !== 'single'),
      min: 0.2,
    },
  ];
}

const hasSingleAnswer = ({ kind }: ExamQuestion): boolean => kind === 'single' || kind === 'hotArea';

const getBlindScore = (items: readonly ExamQuestion[], strategy: Strategy): number =>
  Math.max(
    ...translatedLanguageIds.map((language) =>
      mean(items.map((item) => getBlindChance(item, strategy, language))),
    ),
  );

/**
 * Measures the expected score of each blind strategy in the language in which it does best. The other question
 * types are much harder to guess, so single-answer questions are also measured on their own.
 */
export function measureBlindScores(questions: readonly LocatedQuestion[]): readonly Statistic[] {
  const all = questions.map(toExamQuestion);
  const groups = { all, 'single-answer': all.filter(hasSingleAnswer) };
  return Object.entries(groups).flatMap(([group, items]) =>
    Object.entries(blindStrategies).map(([name, strategy]) => ({
      name: `Blind score, ${group} questions: ${name}`,
      value: getBlindScore(items, strategy),
      max: 0.3,
    })),
  );
}

/**
 * Measures the blind strategies on a form of the pretest and posttest. None may beat chance by more than it
 * does on the single-answer questions of the bank.
 */
export function measureParallelForm(
  name: string,
  form: readonly LocatedQuestion[],
  bank: readonly LocatedQuestion[],
): readonly Statistic[] {
  const [items, reference] = [form.map(toExamQuestion), bank.map(toExamQuestion).filter(hasSingleAnswer)];
  const chanceOn = (questions: readonly ExamQuestion[]) => getBlindScore(questions, () => 0);
  return Object.entries(blindStrategies).map(([strategyName, strategy]) => ({
    name: `Blind score, form ${name}: ${strategyName}`,
    value: getBlindScore(items, strategy),
    max: chanceOn(items) + Math.max(0, getBlindScore(reference, strategy) - chanceOn(reference)),
  }));
}

/** Measures how much an exam's forms overlap, and how likely the best blind strategy is to pass. */
export function measureExams(bank: QuestionBank): readonly Statistic[] {
  const guessers = Object.values(blindStrategies).flatMap((strategy) =>
    translatedLanguageIds.map(
      (language) => new Map(bank.items.map((item) => [item, getBlindChance(item, strategy, language)])),
    ),
  );
  return bank.exams.flatMap((exam) => {
    const forms = drawForms(exam, bank);
    const requirements = forms.map((form) => findPassRequirement(exam, form, bank));
    const chances = guessers.map((guesser) =>
      mean(requirements.map((one) => getPassChance(one, (item) => guesser.get(item) ?? 0))),
    );
    return [
      { name: `Exam ${exam.id}: questions shared by two forms`, value: getAverageOverlap(forms), max: 0.3 },
      {
        name: `Exam ${exam.id}: passed with perfect labs and blind answers`,
        value: Math.max(...chances),
        max: 0.05,
      },
    ];
  });
}

export const missesTarget = ({ value, min = 0, max = 1 }: Statistic): boolean => value < min || value > max;

/** Formats statistics as a table that marks each missed target. */
export function formatStatistics(statistics: readonly Statistic[]): readonly string[] {
  const width = Math.max(...statistics.map(({ name }) => name.length));
  return statistics.map((statistic) => {
    const { name, value, min, max = 1 } = statistic;
    const target =
      min === undefined ? `at most ${Number((max * 100).toFixed(1))}%` : `at least ${min * 100}%`;
    const figure = `${(value * 100).toFixed(1)}%`.padStart(8);
    return `${name.padEnd(width)}${figure}  (${target})${missesTarget(statistic) ? '  MISSED' : ''}`;
  });
}
