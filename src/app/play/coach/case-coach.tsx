import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../game/game.ts';
import { getLocalizedLevelText } from '../../game/level-text.ts';
import { CodeText } from '../../shell/code-text.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Message } from '../messages/message.tsx';
import { listGuidingQuestions } from './guiding-questions.ts';
import './coach.css';

/** Asks one guiding question at a time. It never highlights a control or names a cause. */
export function CaseCoach({ game, onClose }: { readonly game: Game; readonly onClose: () => void }) {
  const { t, i18n } = useTranslation(['case-coach', 'coach', 'room']);
  const [index, setIndex] = useState(0);
  // The world is read only on request. Otherwise, a change of question would reveal a hidden fault.
  const [world, setWorld] = useState(() => game.session.frame().world);
  const next = useRef<HTMLButtonElement>(null);
  useEffect(() => next.current?.focus(), []);
  const questions = listGuidingQuestions(
    world,
    getLocalizedLevelText(game.session.level, i18n.language, world),
  );
  const close = () => {
    onClose();
    document.querySelector<HTMLElement>('.game-menu')?.focus();
  };
  return (
    <Message
      className="coach coach-bubble coach-questions"
      kind="standby"
      label={t('room:coach.title')}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        close();
      }}
    >
      <p className="coach-what" id="coach-question" aria-live="polite">
        <CodeText text={questions[index % questions.length] ?? ''} />
      </p>
      {game.can.hints && <p className="coach-why">{t('hints')}</p>}
      <div className="coach-row">
        <ActionButton
          ref={next}
          size="small"
          aria-describedby="coach-question"
          onPress={() => {
            setWorld(game.session.frame().world);
            setIndex((index + 1) % questions.length);
          }}
        >
          {t('next')}
        </ActionButton>
        <ActionButton className="coach-close" size="small" kind="quiet" onPress={close}>
          {t('close')}
        </ActionButton>
      </div>
    </Message>
  );
}
