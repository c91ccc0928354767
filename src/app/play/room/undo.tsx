import { useCallback, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { describeCommand } from '#content';
import type { Command } from '#domain';
import { translate } from '#i18n';
import type { CommandLogEntry } from '#kernel';
import { getLevelActivity } from '#session';
import type { Game } from '../../game/game.ts';
import { isHistoryPending, prepareHistory } from '../../game/history/prepare-history.ts';
import { useSessionValue } from '../../game/use-frame.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { showNotice } from '../messages/notices.ts';
import { formatSimulatedClock } from './clock-text.ts';

/** Matches the text fields and dialogs in which Ctrl+Z does not undo game actions. */
const IGNORED_TARGETS = 'input:not([type=checkbox], [type=radio]), textarea, dialog, [contenteditable=true]';

/** A button that undoes the trainee's last action. It also binds Ctrl+Z. */
export function UndoButton({ game }: { readonly game: Game }) {
  const { t } = useTranslation('room');
  const onUndo = useCallback(() => void undo(game), [game]);
  useUndoKey(onUndo);
  const action = useSessionValue(game.session, () => game.undoHistory.lastAction());
  if (action === null) return null;
  const label = t('undo.button', { deed: describeCommand(action.command, translate) });
  return (
    <ActionButton className="top-undo" aria-label={label} title={label} onPress={onUndo}>
      <span aria-hidden="true">↶</span>
      <span className="top-word">{t('undo.word')}</span>
    </ActionButton>
  );
}

async function undo(game: Game): Promise<void> {
  const { undoHistory, session } = game;
  const action = undoHistory.lastAction();
  if (action === null) return;
  if (isHistoryPending(session) && session.savedHistory?.request.log.includes(action)) {
    showNotice('routine', translate('app:history.replaying', {}));
    // The trainee can act, or press the button again, in the meantime.
    if ((await prepareHistory(session)) !== null || undoHistory.lastAction() !== action) return;
  }
  undoBackTo(game, action);
}

/** Undoes an action and everything that followed it. */
export function undoBackTo({ undoHistory, session }: Game, action: CommandLogEntry<Command>): void {
  while (undoHistory.lastAction() !== null && session.log().includes(action)) undoHistory.undo();
  const { world } = session.frame();
  showNotice(
    'done',
    translate(getLevelActivity(session.level).hasSimulation ? 'room:undo.done' : 'room:undo.doneUntimed', {
      deed: describeCommand(action.command, translate),
      time: formatSimulatedClock(world),
    }),
  );
}

function useUndoKey(onUndo: () => void): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const isUndo = (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey;
      if (!isUndo || event.key.toLowerCase() !== 'z' || event.defaultPrevented) return;
      if (event.target instanceof Element && event.target.closest(IGNORED_TARGETS) !== null) return;
      event.preventDefault();
      onUndo();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [onUndo]);
}
