import { type RefObject, Suspense, useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Answer, PracticeItem } from '#exam';
import { textsFor } from '#i18n';
import { shuffled } from '#kernel';
import { lazyView } from '#ui';
import { CaseStory } from './case-story.tsx';
import { Choice } from './choice.tsx';
import { Pair } from './pair.tsx';
import { TryIt } from './try-it.tsx';
import './question.css';

const HotArea = lazyView(async () => (await import('./hot-area/hot-area.tsx')).HotArea);

interface QuestionProps {
  readonly item: PracticeItem;
  readonly answer: Answer;
  /** Shuffles the options so that trainees cannot memorize their positions. */
  readonly seed: number;
  /** If omitted, the answer is read-only. */
  readonly onAnswer?: (answer: Answer) => void;
  /** Whether to show the correct answer and the explanations. */
  readonly isExplained: boolean;
  /** If provided, the question text is rendered as the page's main heading. */
  readonly heading?: RefObject<HTMLHeadingElement | null>;
}

/** Shows a question and its answer options in practice, exams and reviews. */
export function Question({ item, answer, seed, onAnswer, isExplained, heading }: QuestionProps) {
  const { t, i18n } = useTranslation('practice');
  const text = textsFor(item.text, i18n.language);
  const name = useId();
  return (
    <div className="question">
      {text?.story !== undefined && <CaseStory story={text.story} isOpen={!isExplained} />}
      {heading === undefined ? (
        <h3>{text?.question}</h3>
      ) : (
        <h1 ref={heading} tabIndex={-1}>
          {text?.question}
        </h1>
      )}
      {item.kind === 'hotArea' ? (
        <Suspense fallback={<p role="status">{t('screen.loading')}</p>}>
          <HotArea item={item} answer={answer} onAnswer={onAnswer} isExplained={isExplained} />
        </Suspense>
      ) : (
        <fieldset>
          <legend className={item.kind === 'single' ? 'u-hidden' : undefined}>
            {t(`choose.${item.kind}`)}
          </legend>
          {shuffled(item.options, seed, item.id).map((option) => {
            const props = { item, option, text, answer, onAnswer, isExplained };
            return item.kind === 'match' ? (
              <Pair key={option.id} {...props} seed={seed} />
            ) : (
              <Choice key={option.id} {...props} name={name} />
            );
          })}
        </fieldset>
      )}
      {isExplained && <TryIt id={item.id} />}
    </div>
  );
}
