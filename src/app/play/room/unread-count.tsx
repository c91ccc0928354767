import { useTranslation } from 'react-i18next';
import { RetainedScope, useNarrowScreen, useRetainedState } from '#ui';
import type { Game } from '../../game/game.ts';
import { useThrottledWorld } from '../../game/use-frame.ts';
import { usePagerMessages } from './use-pager-messages.ts';

interface UnreadCountProps {
  readonly game: Game;
  /** Whether the pager's tab is selected. */
  readonly isOpen: boolean;
}

/** The number of pager messages that have arrived since the pager was last in view. */
export function UnreadCount(props: UnreadCountProps) {
  return (
    <RetainedScope name="pager">
      <Count {...props} />
    </RetainedScope>
  );
}

function Count({ game, isOpen }: UnreadCountProps) {
  const { t } = useTranslation('room');
  // A wide window always shows the pager.
  const isInView = !useNarrowScreen() || isOpen;
  const ids = usePagerMessages(useThrottledWorld(game.session), game.session).map(({ id }) => id);
  const [read, setRead] = useRetainedState<readonly string[]>('read', []);
  // A message that an undo has removed counts as new if it arrives again.
  const current = isInView ? ids : ids.filter((id) => read.includes(id));
  if (current.join() !== read.join()) setRead(current);
  const count = ids.length - current.length;
  if (count === 0) return null;
  return (
    <>
      <span className="tab-count" aria-hidden="true">
        {count}
      </span>
      <span className="u-hidden">{t('pager.unread', { count })}</span>
    </>
  );
}
