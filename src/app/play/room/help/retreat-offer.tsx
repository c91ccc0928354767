import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Retreat, ReturnPoint } from '#session';
import type { Game } from '../../../game/game.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { canUndo, undoBackTo } from '../undo.tsx';
import { RestartContext } from './restart-context.ts';
import { describeRetreat, formatReturn } from './retreat-text.ts';

/** Says that the run cannot be completed from here, and offers the undo or restart that Help has found. */
export function RetreatOffer({ game, retreat }: { readonly game: Game; readonly retreat: Retreat }) {
  const { t } = useTranslation('hints');
  const onRestart = use(RestartContext);
  return (
    <>
      <span>
        <strong>{t('retreat.title')}</strong> {describeRetreat(game, retreat).join(' ')}
      </span>
      {retreat.kind === 'undo' && <ReturnButton game={game} point={retreat.to} />}
      {retreat.kind === 'restart' && game.can.restart && game.roles.lead && (
        <ActionButton className="retreat-button" size="small" onPress={onRestart}>
          {t('retreat.restartButton')}
        </ActionButton>
      )}
    </>
  );
}

export function ReturnButton({ game, point }: { readonly game: Game; readonly point: ReturnPoint }) {
  if (!canUndo(game)) return null;
  return (
    <ActionButton className="retreat-button" size="small" onPress={() => void undoBackTo(game, point)}>
      {formatReturn(game, point)}
    </ActionButton>
  );
}
