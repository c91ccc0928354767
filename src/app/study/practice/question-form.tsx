import { type ReactNode, useEffect, useRef } from 'react';
import { type Answer, type ExamQuestion, isCompleteAnswer } from '#exam';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { Form } from '../../shell/controls/form.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { QuestionView } from '../questions/question.tsx';

interface QuestionFormProps {
  /** Identifies the question in the message that appears if it cannot be displayed. */
  readonly name: string;
  readonly item: ExamQuestion;
  readonly seed: number;
  readonly answer: Answer;
  /** Locks the answer and shows the explanations. */
  readonly isGraded: boolean;
  /** The result to announce after grading, or null if results are withheld until the end. */
  readonly feedback: string | null;
  readonly submitLabel: string;
  readonly onChoose: (answer: Answer) => void;
  readonly onSubmit: () => void;
  /** Further buttons. */
  readonly children: ReactNode;
}

/** Shows one practice question. Focus moves so that the trainee can continue by pressing Enter. */
export function QuestionForm(props: QuestionFormProps) {
  const { item, answer, isGraded, feedback } = props;
  const canSubmit = isGraded || isCompleteAnswer(item, answer);
  const heading = useRef<HTMLHeadingElement>(null);
  const submitButton = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!isGraded) window.scrollTo(0, 0);
    (isGraded ? submitButton : heading).current?.focus();
  }, [isGraded]);
  // The sources load after grading, and would push the result and the focused button out of the window.
  useEffect(() => {
    const button = submitButton.current;
    if (!isGraded || button?.form == null) return;
    const observer = new ResizeObserver(() => {
      if (document.activeElement === button) button.scrollIntoView({ block: 'nearest' });
    });
    observer.observe(button.form);
    return () => observer.disconnect();
  }, [isGraded]);
  return (
    <Card as={Form} className="practice-question" onSubmit={props.onSubmit}>
      <ErrorBoundary name={props.name}>
        <QuestionView
          item={item}
          answer={answer}
          seed={props.seed}
          heading={heading}
          isExplained={isGraded}
          {...(isGraded ? {} : { onAnswer: props.onChoose })}
        />
      </ErrorBoundary>
      {feedback !== null && <p role="status">{isGraded && feedback}</p>}
      <div className="app-row">
        <ActionButton ref={submitButton} type="submit" kind="primary" isDisabled={!canSubmit}>
          {props.submitLabel}
        </ActionButton>
        {props.children}
      </div>
    </Card>
  );
}
