import { useTranslation } from 'react-i18next';
import type { LevelText } from '#levels';
import type { ObjectiveView } from '#session';
import type { Game } from '../../../game/game.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { GlossaryText } from '../../../shell/glossary/glossary-text.tsx';
import { submitWithFeedback } from '../../rack-room/hardware-commands.ts';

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

/** Shows a colleague's offer, or how to check their work. The objective bar shows their progress. */
export function ColleagueTask(props: {
  readonly game: Game;
  readonly view: ObjectiveView;
  readonly text: LevelText | null;
}) {
  const { game, view, text } = props;
  const state = view.colleague?.state;
  const written = text?.objectives[view.id]?.colleague;
  const detail = state === 'offered' ? written?.offer : state === 'flawed' ? written?.check : undefined;
  if (detail === undefined) return null;
  return (
    <div className="colleague-task">
      <p className="steps-note" lang={text?.lang}>
        <GlossaryText text={detail} />
      </p>
      {state === 'offered' && <AskColleagueButton game={game} objective={view.id} />}
    </div>
  );
}
