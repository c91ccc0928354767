import { type FormEvent, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type Answer, isRightAnswer, type PracticeItem } from '#exam';
import { Question } from '../questions/question.tsx';

interface PracticeQuestionProps {
  readonly item: PracticeItem;
  readonly seed: number;
  /** What was answered; empty before. */
  readonly answered: Answer;
  readonly onAnswer: (answer: Answer) => void;
  readonly onNext: () => void;
  readonly onEnd: () => void;
}

/** A question to practise, and after the answer what each option would have meant. */
export function PracticeQuestion(props: PracticeQuestionProps) {
  const { t } = useTranslation('practice');
  const { item, seed, answered, onAnswer, onNext, onEnd } = props;
  const [chosen, setChosen] = useState<Answer>([]);
  const isAnswered = answered.length > 0;
  const answer = isAnswered ? answered : chosen;
  const heading = useRef<HTMLHeadingElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  // The next press of Enter is always the next thing to do.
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
          <Question
            item={item}
            answer={answer}
            seed={seed}
            heading={heading}
            {...(isAnswered ? {} : { onAnswer: setChosen })}
            isExplained={isAnswered}
          />
          <p role="status">{isAnswered && t(isRightAnswer(item, answer) ? 'wasRight' : 'wasWrong')}</p>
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
