import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  countDisplayedQuestions,
  countGradedQuestions,
  type Quiz,
  type QuizAction,
  type QuizKind,
} from '../../platform/progress/quiz.ts';
import { PRACTICE_ROUTE } from '../../platform/routes/study-routes.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';
import { QuestionForm } from './question-form.tsx';
import { useRevealedKey } from './study-hooks.ts';
import { RouteButton } from './study-page.tsx';
import { type GradedQuestion, gradeQuiz } from './study-plan.ts';
import { dispatchQuizAction, type StudyStores } from './study-stores.ts';

interface QuizRunnerProps {
  readonly stores: StudyStores;
  readonly kind: QuizKind;
  readonly quiz: Quiz;
}

const feedbackKeys = {
  correct: 'practice:wasRight',
  incorrect: 'practice:wasWrong',
  skipped: 'run.wasSkipped',
} as const;

/** Shows the current question of a placement test or a custom quiz. */
export function QuizRunner({ stores, kind, quiz }: QuizRunnerProps) {
  const { t } = useTranslation('study');
  const [isEnding, setEnding] = useState(false);
  const act = (action: QuizAction) => void dispatchQuizAction(stores, kind, action);
  const question = gradeQuiz(quiz, stores.items)[quiz.current];
  const position = t('run.position', { number: quiz.current + 1, total: quiz.questions.length });
  const hasOpenQuestion = countGradedQuestions(quiz) < countDisplayedQuestions(quiz);
  useRevealedKey(stores, question?.id ?? '', !hasOpenQuestion);
  return (
    <div className="app-screen">
      <main className="app-page study" id="main" tabIndex={-1}>
        <header className="study-progress">
          <p className="app-eyebrow">{t(`${kind}.title`)}</p>
          <p>{position}</p>
          <progress aria-label={position} value={quiz.submitted} max={quiz.questions.length} />
        </header>
        {question && <QuizQuestion key={question.id} kind={kind} quiz={quiz} question={question} act={act} />}
        <div className="app-row">
          <ActionButton onPress={() => (hasOpenQuestion ? setEnding(true) : act({ act: 'finish' }))}>
            {t(`${kind}.end`)}
          </ActionButton>
          <RouteButton route={PRACTICE_ROUTE} kind="quiet">
            {t('run.leave')}
          </RouteButton>
        </div>
        {isEnding && (
          <ConfirmDialog
            title={t(`${kind}.endTitle`)}
            body={t('run.endBody')}
            confirm={t(`${kind}.end`)}
            onCancel={() => setEnding(false)}
            onConfirm={() => act({ act: 'finish' })}
          />
        )}
      </main>
    </div>
  );
}

function QuizQuestion(
  props: Omit<QuizRunnerProps, 'stores'> & {
    readonly question: GradedQuestion;
    readonly act: (action: QuizAction) => void;
  },
) {
  const { t } = useTranslation(['study', 'practice']);
  const { kind, quiz, question, act } = props;
  const { item, answer, outcome } = question;
  const isGraded = quiz.current < countGradedQuestions(quiz);
  const advanceKey = quiz.current + 1 < quiz.questions.length ? 'practice:next' : (`${kind}.finish` as const);
  return (
    <QuestionForm
      name={t('review.question', { number: quiz.current + 1 })}
      item={item}
      seed={quiz.seed}
      answer={answer}
      isGraded={isGraded}
      feedback={quiz.feedback === 'each' ? t(feedbackKeys[outcome]) : null}
      submitLabel={t(quiz.feedback === 'each' && !isGraded ? 'practice:answer' : advanceKey)}
      onChoose={(chosen) => act({ act: 'choose', answer: chosen })}
      onSubmit={() => act({ act: isGraded ? 'next' : 'submit' })}
    >
      {!isGraded && <ActionButton onPress={() => act({ act: 'skip' })}>{t('run.skip')}</ActionButton>}
      {quiz.feedback === 'end' && quiz.current > 0 && (
        <ActionButton kind="quiet" onPress={() => act({ act: 'back' })}>
          {t('run.back')}
        </ActionButton>
      )}
    </QuestionForm>
  );
}
