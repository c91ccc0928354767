import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type Answer, type ExamQuestion, isCorrectAnswer } from '#exam';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ignoreDoubleClick } from './ignore-double-click.ts';
import { QuestionForm } from './question-form.tsx';

interface PracticeQuestionViewProps {
  readonly item: ExamQuestion;
  readonly seed: number;
  /** The submitted answer, or an empty list if there is none yet. */
  readonly answered: Answer;
  readonly onAnswer: (answer: Answer) => void;
  readonly onNext: () => void;
  readonly onEnd: () => void;
}

/** Shows a practice question and, after it is answered, the explanation for each option. */
export function PracticeQuestionView(props: PracticeQuestionViewProps) {
  const { t } = useTranslation('practice');
  const { item, seed, answered, onAnswer, onNext, onEnd } = props;
  const [chosen, setChosen] = useState<Answer>([]);
  const isAnswered = answered.length > 0;
  const answer = isAnswered ? answered : chosen;
  return (
    <div className="app-screen">
      <main className="app-page practice" id="main" tabIndex={-1} onClickCapture={ignoreDoubleClick}>
        <QuestionForm
          name={t('title')}
          item={item}
          seed={seed}
          answer={answer}
          isGraded={isAnswered}
          feedback={t(isCorrectAnswer(item, answer) ? 'wasRight' : 'wasWrong')}
          submitLabel={t(isAnswered ? 'next' : 'answer')}
          onChoose={setChosen}
          onSubmit={() => (isAnswered ? onNext() : onAnswer(chosen))}
        >
          <ActionButton kind="quiet" onPress={onEnd}>
            {t('end')}
          </ActionButton>
        </QuestionForm>
      </main>
    </div>
  );
}
