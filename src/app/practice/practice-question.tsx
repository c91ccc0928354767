import { type FormEvent, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type Answer, type ExamQuestion, isCorrectAnswer } from '#exam';
import { QuestionView } from '../questions/question.tsx';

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
  const heading = useRef<HTMLHeadingElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  // Move focus so that the trainee can continue by pressing Enter.
  useEffect(() => {
    if (isAnswered) button.current?.focus();
    else heading.current?.focus();
  }, [isAnswered]);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (isAnswered) onNext();
    else if (chosen.length > 0) onAnswer(chosen);
  };
  return (
    <div className="app-screen">
      <main className="app-page practice" id="main" tabIndex={-1}>
        <form className="app-card practice-question" onSubmit={submit}>
          <QuestionView
            item={item}
            answer={answer}
            seed={seed}
            heading={heading}
            {...(isAnswered ? {} : { onAnswer: setChosen })}
            isExplained={isAnswered}
          />
          <p role="status">{isAnswered && t(isCorrectAnswer(item, answer) ? 'wasRight' : 'wasWrong')}</p>
          <div className="app-row">
            <button
              ref={button}
              type="submit"
              className="app-button"
              data-kind="primary"
              disabled={answer.length === 0}
            >
              {t(isAnswered ? 'next' : 'answer')}
            </button>
            <button type="button" className="app-button" data-kind="quiet" onClick={onEnd}>
              {t('end')}
            </button>
          </div>
        </form>
      </main>
    </div>
  );
}
