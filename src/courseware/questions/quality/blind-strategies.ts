import type { ExamQuestion } from '#exam';

/** The text that a candidate can use without knowing the subject. */
interface Cues {
  readonly question: string;
  readonly options: readonly string[];
}

/** Rates an option. A blind candidate picks the highest ratings and breaks ties at random. */
export type Strategy = (option: string, cues: Cues) => number;

const ABSOLUTES =
  /\b(all|always|never|only|every|any|none|cannot|alle[nmrs]?|immer|nie(mals)?|nur|jede[nmrs]?|ausschließlich)\b/i;
const NEGATIVES = /\b(no|not|nothing|cannot|fails?|failed|nein|nicht|nichts|keine?[nmrs]?|fehl|scheitert)\b/i;

/** Short words are mostly articles and prepositions, so they are ignored. */
const wordsOf = (text: string) => new Set(text.toLowerCase().match(/[\p{L}\d]{4,}/gu));

function countSharedWords(a: string, b: string): number {
  const other = wordsOf(b);
  return [...wordsOf(a)].filter((word) => other.has(word)).length;
}

const avoidAbsolutes: Strategy = (option) => (ABSOLUTES.test(option) ? 0 : 1);
const preferNegatives: Strategy = (option) => (NEGATIVES.test(option) ? 1 : 0);

export const blindStrategies: Readonly<Record<string, Strategy>> = {
  random: () => 0,
  longest: (option) => option.length,
  shortest: (option) => -option.length,
  'neither longest nor shortest': ({ length }, { options }) =>
    Number(options.some((one) => one.length > length) && options.some((one) => one.length < length)),
  'word overlap': (option, { question }) => countSharedWords(option, question),
  'avoid absolutes': avoidAbsolutes,
  'prefer "fails" or "No"': preferNegatives,
  'most like the others': (option, { options }) =>
    options.reduce((sum, other) => sum + (other === option ? 0 : countSharedWords(option, other)), 0),
  'combined cues': (option, cues) =>
    avoidAbsolutes(option, cues) * 1e6 + preferNegatives(option, cues) * 1e3 + option.length,
};

const factorial = (n: number): number => (n < 2 ? 1 : n * factorial(n - 1));

/**
 * Returns the probability that a strategy answers a question correctly. The candidate knows how many options
 * to select, and arranges or matches options at random.
 */
export function getBlindChance(item: ExamQuestion, strategy: Strategy, language: string): number {
  if (item.kind === 'sequence' || item.kind === 'match') return 1 / factorial(item.options.length);
  const text = item.text[language] ?? item.text['en'];
  const options = item.options.map(({ id }) => text?.options[id] ?? '');
  const ratings = options.map((option) => strategy(option, { question: text?.question ?? '', options }));
  const ratingsOf = (isRight: boolean) =>
    ratings.filter((_, index) => item.options[index]?.isRight === isRight);
  const lowestRight = Math.min(...ratingsOf(true));
  if (ratingsOf(false).some((rating) => rating > lowestRight)) return 0;
  const countTied = (isRight: boolean) =>
    ratingsOf(isRight).filter((rating) => rating === lowestRight).length;
  const [right, wrong] = [countTied(true), countTied(false)];
  return (factorial(right) * factorial(wrong)) / factorial(right + wrong);
}

export const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length);
