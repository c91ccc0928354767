import { useTranslation } from 'react-i18next';
import type { Answer, ExamQuestion, QuestionText } from '#exam';
import { ChoiceInput } from '../../shell/controls/input.tsx';

export interface AnswerOptionProps {
  readonly item: ExamQuestion;
  readonly option: ExamQuestion['options'][number];
  readonly text: QuestionText | undefined;
  readonly answer: Answer;
  /** If undefined, the answer is read-only. */
  readonly onAnswer: ((answer: Answer) => void) | undefined;
  /** Whether to show the correct answer and the explanation. */
  readonly isExplained: boolean;
}

/**
 * A selectable answer option. It shows its position in a sequence question, and its explanation during
 * review.
 */
export function ChoiceOption(props: AnswerOptionProps & { readonly name: string }) {
  const { t } = useTranslation('practice');
  const { item, option, text, answer, onAnswer, isExplained, name } = props;
  const { id } = option;
  const chosenAt = answer.indexOf(id);
  const isChosen = chosenAt !== -1;
  const rightAt = item.kind === 'sequence' ? item.options.indexOf(option) : null;
  const isRight = rightAt === null ? option.isRight : rightAt === chosenAt;
  const state = isRight ? 'right' : isChosen ? 'wrong' : 'other';
  const choose = () => {
    if (item.kind === 'single') return onAnswer?.([id]);
    onAnswer?.(isChosen ? answer.filter((other) => other !== id) : [...answer, id]);
  };
  return (
    <label className="question-option" data-state={isExplained ? state : undefined}>
      <ChoiceInput
        type={item.kind === 'single' ? 'radio' : 'checkbox'}
        name={name}
        value={id}
        checked={isChosen}
        disabled={onAnswer === undefined}
        onChange={choose}
      />
      {rightAt !== null && (
        <span className="question-place">{isChosen && t('place', { place: chosenAt + 1 })}</span>
      )}
      <span>
        {text?.options[id]}
        {isExplained && (
          <small>
            <strong>
              {rightAt === null ? t(isRight ? 'right' : 'wrong') : t('rightPlace', { place: rightAt + 1 })}
            </strong>{' '}
            {text?.why[id]}
          </small>
        )}
      </span>
    </label>
  );
}
