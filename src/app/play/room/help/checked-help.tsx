import { type ReactNode, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { describeCommand, describeReason } from '#content';
import { translate } from '#i18n';
import type { Game } from '../../../game/game.ts';
import { modes } from '../../../game/modes.ts';
import { useSessionValue } from '../../../game/use-frame.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { findBlockedStep } from '../../coach/blocking-action.ts';
import { undoBackTo } from '../undo.tsx';

/** Names an action that has blocked the solution, and offers to undo it. `children` renders the hints. */
export function CheckedHelp(props: {
  readonly game: Game;
  readonly children: (isBlocked: boolean) => ReactNode;
}) {
  const { t } = useTranslation('room');
  const { game } = props;
  const { session } = game;
  const eventCount = useSessionValue(session, ({ events }) => events.length);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the result changes only with an event
  const blocked = useMemo(() => findBlockedStep(session), [session, eventCount]);
  const action = blocked?.action;
  const deed = action && describeCommand(action.command, translate);
  const canUndo =
    game.can.controls && modes[game.mode].commands === 'local' && game.undoHistory.lastAction() !== null;
  return (
    <>
      {props.children(blocked !== null)}
      {blocked !== null && (
        <div className="hint hint-blocked" role="status">
          <p>
            {t('help.blocked', { reason: describeReason(blocked.rejection, translate) })}{' '}
            {deed && t('help.blockedBy', { deed })}
          </p>
          {action && canUndo && (
            <ActionButton size="small" onPress={() => undoBackTo(game, action)}>
              {t('help.undoBlocking')}
            </ActionButton>
          )}
        </div>
      )}
    </>
  );
}
