import type { ExamQuestion, QuestionAnalysis, QuestionStatistics } from '#exam';
import { t } from '#i18n';
import { shuffled } from '#kernel';
import { getOptionLetter } from '../../trainee/vote/option-letter.ts';
import type { Tally } from './tallies.ts';

/** Each trainee can draw different questions, so a class can have answered far more than a lesson can review. */
const MAX_QUESTIONS = 10;
/** A question's file can list the key first. Every window uses the same shuffled order. */
const ORDER_SEED = 1;

type QuestionText = ExamQuestion['text'][string];

export interface QuestionContent {
  readonly kind: 'question';
  readonly statistics: QuestionStatistics;
  readonly number: number;
  readonly all: number;
  readonly showsAnswer: boolean;
}

const countMisses = ({ asked, correct }: QuestionStatistics): number => asked - correct;

/** Lists two slides for each question, beginning with the one that the most trainees missed. */
export function listQuizContents({ questions }: QuestionAnalysis): readonly QuestionContent[] {
  const reviewed = questions
    .filter(({ isWithdrawn }) => !isWithdrawn)
    .toSorted((a, b) => countMisses(b) - countMisses(a))
    .slice(0, MAX_QUESTIONS);
  return reviewed.flatMap((statistics, index) =>
    [false, true].map(
      (showsAnswer) =>
        ({ kind: 'question', statistics, number: index + 1, all: reviewed.length, showsAnswer }) as const,
    ),
  );
}

/** Whether each option has a correct position or partner, instead of being right or wrong. */
export const isArrangement = ({ kind }: ExamQuestion): boolean => kind === 'sequence' || kind === 'match';

export const listPartners = (item: ExamQuestion, text: QuestionText): readonly string[] =>
  shuffled(item.options, ORDER_SEED, `${item.id} partners`).flatMap(({ id }) => text.partners?.[id] ?? []);

/** Lists a question's options. Until the answer is shown, neither their order nor their text gives it away. */
export function tallyOptions(
  { statistics: { item, counts }, showsAnswer }: QuestionContent,
  text: QuestionText,
): readonly Tally[] {
  const options = item.options.map((option, row) => ({ ...option, row }));
  const isSolved = showsAnswer && isArrangement(item);
  return (isSolved ? options : shuffled(options, ORDER_SEED, item.id)).map(({ id, isRight, row }, index) => {
    const [option = id, why = '', partner] = [text.options[id], text.why[id], text.partners?.[id]];
    if (isSolved) {
      const label = partner === undefined ? `${row + 1}. ${option}` : `${option} → ${partner}`;
      return { id, label, count: counts[row]?.[row] ?? 0, isHighlighted: true, note: why };
    }
    const tally = { id, label: `${getOptionLetter(index)}. ${option}`, count: counts[row]?.[0] ?? 0 };
    const note = `${t(isRight ? 'presenter:quiz.correct' : 'presenter:quiz.incorrect')} ${why}`;
    return showsAnswer ? { ...tally, isHighlighted: isRight, note } : tally;
  });
}
