import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { QuizAction, QuizKind } from '../../platform/progress/quiz.ts';
import { ActionButton, PlainButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { QuestionView } from '../questions/question.tsx';
import { useObjectiveName, useRevealedKey } from './study-hooks.ts';
import { countCorrect, type GradedQuestion } from './study-plan.ts';
import { dispatchQuizAction, type StudyStores } from './study-stores.ts';

interface QuizReviewProps {
  readonly stores: StudyStores;
  readonly kind: QuizKind;
  readonly seed: number;
  readonly answers: readonly GradedQuestion[];
}

/** Shows the score of a finished placement test or quiz. */
export function QuizScore(props: {
  readonly answers: readonly GradedQuestion[];
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('study');
  const [correct, total] = [countCorrect(props.answers), props.answers.length];
  return (
    <Card as="section" className="study-card" data-featured>
      <h2>{t('review.score', { correct, total })}</h2>
      {correct < total && <p>{t('review.scheduled')}</p>}
      {props.children}
    </Card>
  );
}

/** Lists the questions of a finished placement test or quiz. Each expands to show its explanations. */
export function QuizReview({ stores, kind, seed, answers }: QuizReviewProps) {
  return (
    <AnswerList
      seed={seed}
      answers={answers}
      nameOf={useObjectiveName()}
      act={(action) => void dispatchQuizAction(stores, kind, action)}
      stores={stores}
    />
  );
}

interface AnswerListProps extends Pick<QuizReviewProps, 'seed' | 'answers'> {
  readonly nameOf: (objective: string) => string;
  readonly act: (action: QuizAction) => void;
  /** Records which answer keys were displayed. Null for questions that never appear in practice. */
  readonly stores: StudyStores | null;
}

export function AnswerList({ answers, act, ...shared }: AnswerListProps) {
  const { t } = useTranslation('study');
  const expand = (questions: readonly GradedQuestion[], isExpanded: boolean) =>
    act({ act: 'expand', ids: questions.map(({ id }) => id), isExpanded });
  const missed = answers.filter(({ outcome }) => outcome !== 'correct');
  return (
    <section className="study-stack">
      <h2>{t('review.title')}</h2>
      <div className="app-row">
        {missed.length > 0 && (
          <ActionButton size="small" onPress={() => expand(missed, true)}>
            {t('review.expandMissed')}
          </ActionButton>
        )}
        <ActionButton size="small" onPress={() => expand(answers, false)}>
          {t('review.collapseAll')}
        </ActionButton>
      </div>
      <ol className="study-stack">
        {answers.map((question, index) => (
          <ReviewedQuestion
            key={question.id}
            {...shared}
            question={question}
            name={t('review.question', { number: index + 1 })}
            onToggle={() => expand([question], !question.isExpanded)}
          />
        ))}
      </ol>
    </section>
  );
}

function ReviewedQuestion(
  props: Pick<AnswerListProps, 'stores' | 'seed' | 'nameOf'> & {
    readonly question: GradedQuestion;
    readonly name: string;
    readonly onToggle: () => void;
  },
) {
  const { t } = useTranslation('study');
  const { item, answer, outcome, isExpanded } = props.question;
  useRevealedKey(props.stores, item.id, isExpanded);
  return (
    <Card as="li" className="study-reviewed">
      <PlainButton aria-expanded={isExpanded} onPress={props.onToggle}>
        <span>
          <strong>{props.name}</strong> · {props.nameOf(item.objective)}
        </span>
        <span className="study-badge" data-rating={outcome}>
          {t(`review.outcome.${outcome}`)}
        </span>
      </PlainButton>
      {isExpanded && (
        <ErrorBoundary name={props.name}>
          <QuestionView item={item} answer={answer} seed={props.seed} isExplained />
        </ErrorBoundary>
      )}
    </Card>
  );
}
