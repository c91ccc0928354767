import { type RefObject, Suspense, useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Answer, ExamQuestion } from '#exam';
import { selectTranslation } from '#i18n';
import { shuffled } from '#kernel';
import { lazyView } from '#ui';
import { AnswerReview } from './answer-review.tsx';
import { CaseStudyPanel } from './case-study-panel.tsx';
import { ChoiceOption } from './choice-option.tsx';
import { Exhibit } from './exhibit/exhibit.tsx';
import { MatchingOption, PartnerList } from './matching-option.tsx';
import { QuestionStem } from './question-stem.tsx';

import './question.css';

const HotArea = lazyView(async () => (await import('./hot-area/hot-area.tsx')).HotAreaQuestionView);

interface QuestionViewProps {
  readonly item: ExamQuestion;
  readonly answer: Answer;
  /** Shuffles the options so that trainees cannot memorize their positions. */
  readonly seed: number;
  /** If omitted, the answer is read-only. */
  readonly onAnswer?: (answer: Answer) => void;
  /** Whether to show the correct answer and the explanations. */
  readonly isExplained: boolean;
  /** If provided, the question is the page's main content, and this refers to its heading. */
  readonly heading?: RefObject<HTMLHeadingElement | null>;
}

/** Shows a question and its answer options in practice, exams and reviews. */
export function QuestionView(props: QuestionViewProps) {
  const { t, i18n } = useTranslation('practice');
  const { item, answer, onAnswer, isExplained, heading } = props;
  const text = selectTranslation(item.text, i18n.language);
  const stemId = useId();
  const story = text?.story;
  const isPage = heading !== undefined;
  return (
    <div className="question" data-layout={isPage && story !== undefined ? 'split' : undefined}>
      {isPage && (
        // The description makes screen readers announce the question when the heading receives focus.
        <h1 ref={heading} className="app-eyebrow" tabIndex={-1} aria-describedby={stemId}>
          {t('heading')}
        </h1>
      )}
      {story !== undefined && <CaseStudyPanel story={story} isOpen={isPage} hasHeadings={isPage} />}
      <div className="question-body">
        <QuestionStem id={stemId} text={text?.question} />
        <Exhibit item={item} />
        {item.kind === 'hotArea' ? (
          <Suspense fallback={<p role="status">{t('screen.loading')}</p>}>
            <HotArea item={item} answer={answer} onAnswer={onAnswer} isExplained={isExplained} />
          </Suspense>
        ) : (
          <AnswerOptions {...props} />
        )}
        {isExplained && <AnswerReview item={item} answer={answer} />}
      </div>
    </div>
  );
}

function AnswerOptions({ item, answer, seed, onAnswer, isExplained }: QuestionViewProps) {
  const { t, i18n } = useTranslation('practice');
  const text = selectTranslation(item.text, i18n.language);
  const name = useId();
  const partners = item.kind === 'match' ? shuffled(item.options, seed, `${item.id} partners`) : null;
  return (
    <fieldset>
      <legend className={item.kind === 'single' ? 'u-hidden' : undefined}>{t(`choose.${item.kind}`)}</legend>
      {partners !== null && <PartnerList partners={partners} text={text} />}
      {shuffled(item.options, seed, item.id).map((option) => {
        const props = { item, option, text, answer, onAnswer, isExplained };
        return partners === null ? (
          <ChoiceOption key={option.id} {...props} name={name} />
        ) : (
          <MatchingOption key={option.id} {...props} partners={partners} />
        );
      })}
    </fieldset>
  );
}
