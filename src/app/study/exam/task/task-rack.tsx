import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { rows } from '#domain/selectors';
import type { Game } from '../../../game/game.ts';
import { useThrottledWorld } from '../../../game/use-frame.ts';
import { MessageLayer } from '../../../play/messages/message-layer.tsx';
import { RoomPane } from '../../../play/rack-room/room-pane.tsx';
import { PartsShelfDialog } from '../../../play/room/dialogs.ts';
import { type VisiblePanels, VisiblePanelsContext } from '../../../play/room/gradual/visible-panels.ts';
import { Overlays } from '../../../play/room/room-panels.tsx';
import { usePanes } from '../../../play/room/stage/use-panes.ts';
import { ToggleButton } from '../../../shell/controls/button.tsx';
import { TaskToolbar } from './task-toolbar.tsx';
import '../../../play/room/play.css';
import '../../../play/room/stage/stage.css';

/** A task shows no progress, so it has none of the panels that surround the rack in a lab. */
const NO_PANELS: VisiblePanels = {
  objectives: false,
  speed: false,
  outage: false,
  all: false,
};

/** The work area of a performance task in the rack, with the wiring list and the server screens. */
export function TaskRack({ game }: { readonly game: Game }) {
  const { t } = useTranslation(['exam', 'room']);
  const { session } = game;
  const world = useThrottledWorld(session);
  const panes = usePanes(game, NO_PANELS);
  const { view, node, show, openScreen } = panes;
  const [isShelfOpen, setShelfOpen] = useState(false);
  const openShelf = () => setShelfOpen(true);
  const server = view === 'kvm' ? rows(world, 'node').find(({ id }) => id === node) : undefined;
  return (
    <section className="play task-rack" data-view={view} aria-label={t('task.rackArea')}>
      <TaskToolbar session={session} shown={server?.name ?? null} onShow={openScreen}>
        <ToggleButton size="small" isSelected={view === 'room'} onPress={() => show('room')}>
          {t('task.rack')}
        </ToggleButton>
        <ToggleButton size="small" isSelected={view === 'wiring'} onPress={() => show('wiring')}>
          {t('room:wiring.title')}
        </ToggleButton>
      </TaskToolbar>
      <div className="play-room" data-dock="none" data-inline-list={panes.isListInline}>
        <div className="stage">
          <RoomPane
            session={session}
            disclosure={game.disclosure}
            layout="rack"
            onOpenScreen={openScreen}
            onReady={panes.onReady}
            onUnavailable={panes.onUnavailable}
            onParts={openShelf}
          />
          <VisiblePanelsContext value={NO_PANELS}>
            <Overlays
              game={game}
              view={view}
              node={node}
              isCovered={false}
              onScreen={openScreen}
              onShowPort={panes.hasRacks ? panes.showPort : undefined}
              onParts={openShelf}
              onClose={() => show('room')}
            />
          </VisiblePanelsContext>
        </div>
      </div>
      <MessageLayer session={session} />
      {isShelfOpen && (
        <PartsShelfDialog session={session} world={world} onClose={() => setShelfOpen(false)} />
      )}
    </section>
  );
}
