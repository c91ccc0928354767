import { useTranslation } from 'react-i18next';
import type { Game } from '../../game/game.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { submitWithFeedback } from '../rack-room/hardware-commands.ts';

/** Hands the routine work of an objective to a colleague. */
export function AskColleagueButton(props: {
  readonly game: Game;
  readonly objective: string;
  readonly className?: string;
}) {
  const { t } = useTranslation('room');
  const ask = () => {
    submitWithFeedback(props.game.session, { type: 'askColleague', objective: props.objective });
    // The button is about to be removed.
    document.querySelector('h1')?.focus();
  };
  return (
    <ActionButton className={props.className ?? ''} size="small" kind="primary" onPress={ask}>
      {t('colleague.ask')}
    </ActionButton>
  );
}
