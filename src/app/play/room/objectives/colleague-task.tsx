import type { LevelText } from '#levels';
import type { ObjectiveView } from '#session';
import type { Game } from '../../../game/game.ts';
import { GlossaryText } from '../../../shell/glossary/glossary-text.tsx';
import { AskColleagueButton } from '../../coach/ask-colleague-button.tsx';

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
