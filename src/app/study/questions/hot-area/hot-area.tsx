import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Answer, ExamQuestion } from '#exam';
import { selectTranslation } from '#i18n';
import { PlainButton } from '../../../shell/controls/button.tsx';
import { ConsolePicture, type Hotspot } from './console-picture.tsx';
import './hot-area.css';

interface HotAreaQuestionViewProps {
  readonly item: ExamQuestion;
  readonly answer: Answer;
  /** If undefined, the answer is read-only. */
  readonly onAnswer: ((answer: Answer) => void) | undefined;
  readonly isExplained: boolean;
}

/** A question whose options are controls in a console. During review, the explanations appear below it. */
export function HotAreaQuestionView({ item, answer, onAnswer, isExplained }: HotAreaQuestionViewProps) {
  const { t, i18n } = useTranslation('practice');
  const frame = useRef<HTMLDivElement>(null);
  const width = useSettledWidth(frame);
  const [spots, setSpots] = useState<readonly Hotspot[]>([]);
  const text = selectTranslation(item.text, i18n.language);
  const stateOf = (id: string, isRight: boolean) =>
    isExplained ? (isRight ? 'right' : answer.includes(id) ? 'wrong' : 'other') : undefined;
  const optionOf = (id: string) => item.options.find((option) => option.id === id);
  return (
    <fieldset>
      <legend>{t('choose.hotArea')}</legend>
      <div className="console-frame hot-area" ref={frame}>
        {width > 0 && item.screen !== undefined && (
          <ConsolePicture
            key={`${item.id} ${width} ${i18n.language}`}
            options={item.options}
            screen={item.screen}
            widthPx={width}
            onDrawn={setSpots}
          />
        )}
        {spots.map(({ id, ...bounds }) => (
          <PlainButton
            key={id}
            className="hot-spot"
            style={bounds}
            aria-label={text?.options[id]}
            title={text?.options[id]}
            aria-pressed={answer.includes(id)}
            data-state={stateOf(id, optionOf(id)?.isRight === true)}
            isDisabled={onAnswer === undefined}
            tabIndex={onAnswer === undefined ? -1 : 0}
            onPress={() => onAnswer?.([id])}
          />
        ))}
      </div>
      {isExplained &&
        item.options.map(({ id, isRight }) => (
          <p key={id} className="question-option" data-state={stateOf(id, isRight)}>
            <span>
              {text?.options[id]}
              <small>
                <strong>{t(isRight ? 'right' : 'wrong')}</strong> {text?.why[id]}
              </small>
            </span>
          </p>
        ))}
    </fieldset>
  );
}

/** How long the width must stay unchanged before the console is rendered again. */
const SETTLED_MS = 250;

/** Returns an element's width after resizing stops, or 0 before it is first measured. */
function useSettledWidth(frame: React.RefObject<HTMLElement | null>): number {
  const [width, setWidth] = useState(0);
  useEffect(() => {
    const element = frame.current;
    if (element === null) return;
    setWidth(element.clientWidth);
    let timer: ReturnType<typeof setTimeout> | undefined;
    const observer = new ResizeObserver(() => {
      clearTimeout(timer);
      timer = setTimeout(() => setWidth(element.clientWidth), SETTLED_MS);
    });
    observer.observe(element);
    return () => {
      clearTimeout(timer);
      observer.disconnect();
    };
  }, [frame]);
  return width;
}
