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
  /** Decides the order of the options: places are not to be learnt. */
  readonly seed: number;
  /** Without it the answer stands. */
  readonly onAnswer?: (answer: Answer) => void;
  /** Whether it is told what is right, and why. */
  readonly isExplained: boolean;
  /** A page with one question has it as its heading. */
  readonly heading?: RefObject<HTMLHeadingElement | null>;
}

/** A question with its answer, wherever one is asked or looked back at. */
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
