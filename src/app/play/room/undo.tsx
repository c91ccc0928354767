import { useCallback, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { describeCommand } from '#content';
import type { Command } from '#domain';
import { translate } from '#i18n';
import type { CommandLogEntry } from '#kernel';
import { getLevelActivity, type ReturnPoint, returnTo } from '#session';
import type { Game } from '../../game/game.ts';
import { isHistoryPending, prepareHistory } from '../../game/history/prepare-history.ts';
import { modes } from '../../game/modes.ts';
import { useSessionValue } from '../../game/use-frame.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { showNotice } from '../messages/notices.ts';
import { formatSimulatedClock } from './clock-text.ts';

/** Matches the text fields and dialogs in which Ctrl+Z does not undo game actions. */
const IGNORED_TARGETS = 'input:not([type=checkbox], [type=radio]), textarea, dialog, [contenteditable=true]';

/** An action is named after its first command, unless that only prepared a removal. */
const findMainEntry = ({ session }: Game, first: CommandLogEntry<Command>): CommandLogEntry<Command> =>
  session.deeds().findLast(({ seq, command }) => seq >= first.seq && /^(delete|evict)/.test(command.type)) ??
  first;

/** A button that undoes the trainee's last action. It also binds Ctrl+Z. */
export function UndoButton({ game }: { readonly game: Game }) {
  const { t } = useTranslation('room');
  const onUndo = useCallback(() => void undo(game), [game]);
  useUndoKey(onUndo);
  const action = useSessionValue(game.session, () => {
    const first = game.undoHistory.lastAction();
    return first && findMainEntry(game, first);
  });
  if (action === null) return null;
  const label = t('undo.button', { deed: describeCommand(action.command, translate) });
  return (
    <ActionButton className="top-undo" aria-label={label} title={label} onPress={onUndo}>
      <span aria-hidden="true">↶</span>
      <span className="top-word">{t('undo.word')}</span>
    </ActionButton>
  );
}

/** In a team or on a watched desk, the run is not this browser's to change. */
export const canUndo = ({ can, mode }: Game): boolean => can.controls && modes[mode].commands === 'local';

async function undo(game: Game): Promise<void> {
  const action = game.undoHistory.lastAction();
  if (action === null || (needsHistory(game, action.at) && !(await loadHistory(game)))) return;
  const named = findMainEntry(game, action);
  game.undoHistory.undo();
  confirmUndo(game, named);
}

/** Returns to a point that Help has proposed. */
export async function undoBackTo(game: Game, point: ReturnPoint): Promise<void> {
  if (needsHistory(game, point.at) && !(await loadHistory(game))) return;
  returnTo(game.session, point);
  confirmUndo(game, point.isBeforeAction ? point.undone[0] : undefined);
}

const needsHistory = ({ session }: Game, at: number): boolean =>
  isHistoryPending(session) && at <= (session.savedHistory?.request.at ?? 0);

/** Replays a resumed run's history. Returns false if the undo must not go ahead. */
async function loadHistory({ session }: Game): Promise<boolean> {
  showNotice('routine', translate('app:history.replaying', {}));
  const describeLog = () => `${session.log().length} ${session.takenBack()}`;
  const before = describeLog();
  // The trainee can act, or press the button again, in the meantime.
  return (await prepareHistory(session)) === null && describeLog() === before;
}

function confirmUndo({ session }: Game, action: CommandLogEntry<Command> | undefined): void {
  const time = formatSimulatedClock(session.frame().world);
  const deed = action && describeCommand(action.command, translate);
  const key = getLevelActivity(session.level).hasSimulation ? 'done' : 'doneUntimed';
  showNotice(
    'done',
    translate(`room:undo.${deed === undefined ? 'returned' : key}`, { deed: deed ?? '', time }),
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
