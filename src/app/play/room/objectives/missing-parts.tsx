import type { ObjectiveView } from '#session';
import type { Game } from '../../../game/game.ts';
import { describeMissingParts } from '../../../game/missing-parts.ts';

/** Lists what an objective lacks, in a guided lab or after the trainee has asked for it. */
export function MissingParts({ game, view }: { readonly game: Game; readonly view: ObjectiveView }) {
  const parts = describeMissingParts(game, view);
  return (
    <div className="missing-parts" aria-live="polite">
      {parts.length > 0 && (
        <ul>
          {parts.map((part) => (
            <li key={part}>{part}</li>
          ))}
        </ul>
      )}
    </div>
  );
}
