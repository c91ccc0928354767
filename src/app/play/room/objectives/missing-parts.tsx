import { useTranslation } from 'react-i18next';
import type { ObjectiveView } from '#session';
import type { Game } from '../../../game/game.ts';
import { describeMissingParts } from '../../../game/missing-parts.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';

/** Lists what an objective lacks, or offers the list as a hint. */
export function MissingParts(props: {
  readonly game: Game;
  readonly view: ObjectiveView;
  readonly title: string;
}) {
  const { t } = useTranslation('room');
  const { game, view, title: objective } = props;
  const parts = describeMissingParts(game, view);
  if (view.missing.length === 0 || (parts.length === 0 && !game.can.hints)) return null;
  return (
    <div className="missing-parts" aria-live="polite">
      {parts.length === 0 ? (
        <ActionButton
          size="small"
          aria-label={t('objectives.showMissingFor', { objective })}
          onPress={() => game.director.revealMissingParts(view.id)}
        >
          {t('objectives.showMissing')}
        </ActionButton>
      ) : (
        <ul>
          {parts.map((part) => (
            <li key={part}>{part}</li>
          ))}
        </ul>
      )}
    </div>
  );
}
