import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../../game/game.ts';
import { useHasSeenAnswer } from '../../../game/use-seen-answer.ts';
import { ConfirmDialog } from '../../../shell/controls/dialog.tsx';

/** `confirm` reveals an answer, but first asks in `dialog` if that would cost points. */
export function useAnswerPrompt(game: Game) {
  const { t } = useTranslation('room');
  const hasForfeited = useHasSeenAnswer(game);
  const [asked, setAsked] = useState<{ readonly reveal: () => void } | null>(null);
  const confirm = (reveal: () => void) =>
    game.grading === null || hasForfeited ? reveal() : setAsked({ reveal });
  const dialog = asked !== null && (
    <ConfirmDialog
      title={t('objectives.answer.title')}
      body={t('objectives.answer.body')}
      confirm={t('objectives.answer.confirm')}
      onConfirm={() => {
        setAsked(null);
        asked.reveal();
      }}
      onCancel={() => setAsked(null)}
    />
  );
  return { confirm, dialog };
}
