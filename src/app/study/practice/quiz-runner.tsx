import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamQuestion } from '#exam';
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
import { ignoreDoubleClick } from './ignore-double-click.ts';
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
  const hasOpenQuestion = countGradedQuestions(quiz) < countDisplayedQuestions(quiz);
  useRevealedKey(stores, quiz.questions[quiz.current]?.id ?? '', !hasOpenQuestion);
  return (
    <QuizScreen
      title={t(`${kind}.title`)}
      finishLabel={t(`${kind}.finish`)}
      items={stores.items}
      quiz={quiz}
      act={act}
    >
      <ActionButton onPress={() => (hasOpenQuestion ? setEnding(true) : act({ act: 'finish' }))}>
        {t(`${kind}.end`)}
      </ActionButton>
      {isEnding && (
        <ConfirmDialog
          title={t(`${kind}.endTitle`)}
          body={t('run.endBody')}
          confirm={t(`${kind}.end`)}
          onCancel={() => setEnding(false)}
          onConfirm={() => act({ act: 'finish' })}
        />
      )}
    </QuizScreen>
  );
}

interface QuizScreenProps {
  readonly title: string;
  readonly finishLabel: string;
  readonly items: readonly ExamQuestion[];
  readonly quiz: Quiz;
  readonly act: (action: QuizAction) => void;
  /** Further buttons. */
  readonly children?: ReactNode;
}

/** Shows a quiz's progress and its current question. */
export function QuizScreen({ title, items, children, ...props }: QuizScreenProps) {
  const { t } = useTranslation('study');
  const { quiz } = props;
  const question = gradeQuiz(quiz, items)[quiz.current];
  const position = t('run.position', { number: quiz.current + 1, total: quiz.questions.length });
  return (
    <div className="app-screen">
      <main className="app-page study" id="main" tabIndex={-1} onClickCapture={ignoreDoubleClick}>
        <header className="study-progress">
          <p className="app-eyebrow">{title}</p>
          <p>{position}</p>
          <progress aria-label={position} value={quiz.submitted} max={quiz.questions.length} />
        </header>
        {question && <QuizQuestion key={question.id} {...props} question={question} />}
        <div className="app-row">
          {children}
          <RouteButton route={PRACTICE_ROUTE} kind="quiet">
            {t('run.leave')}
          </RouteButton>
        </div>
      </main>
    </div>
  );
}

function QuizQuestion(
  props: Pick<QuizScreenProps, 'finishLabel' | 'quiz' | 'act'> & { readonly question: GradedQuestion },
) {
  const { t } = useTranslation(['study', 'practice']);
  const { finishLabel, quiz, question, act } = props;
  const { item, answer, outcome } = question;
  const isGraded = quiz.current < countGradedQuestions(quiz);
  const advanceLabel = quiz.current + 1 < quiz.questions.length ? t('practice:next') : finishLabel;
  return (
    <QuestionForm
      name={t('review.question', { number: quiz.current + 1 })}
      item={item}
      seed={quiz.seed}
      answer={answer}
      isGraded={isGraded}
      feedback={quiz.feedback === 'each' ? t(feedbackKeys[outcome]) : null}
      submitLabel={quiz.feedback === 'each' && !isGraded ? t('practice:answer') : advanceLabel}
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
