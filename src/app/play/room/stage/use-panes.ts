import { useEffect, useRef, useState } from 'react';
import type { PortId } from '#domain';
import { findNodeByName, rows } from '#domain/selectors';
import { useMinWidth, useRetainedState } from '#ui';
import type { Game } from '../../../game/game.ts';
import { SIDE_BY_SIDE_MIN_WIDTH } from '../../rack-room/room-layout.tsx';
import type { RoomHandle } from '../../rack-room/room-pane.tsx';
import type { RoomSceneError } from '../../rack-room/use-room-scene.ts';
import type { PlayScreenPaneId } from '../../rack-room/view.ts';
import { isCompactScreen } from '../compact-screen.ts';
import type { VisiblePanels } from '../gradual/visible-panels.ts';
import { type ScreenId, WORKSTATION_SCREEN } from '../screens.ts';
import { hasView } from './role-views.ts';
import { useClusterDock } from './use-cluster-dock.ts';

export type Panes = ReturnType<typeof usePanes>;

/** A wide window shows the sidebar beside the racks, so widening the window closes the pager's tab. */
function useView(game: Game) {
  const { operator, technician } = game.roles;
  const [chosen, setView] = useRetainedState<PlayScreenPaneId>('panes.chosen', () =>
    operator || technician || !isCompactScreen() ? 'room' : 'pager',
  );
  const fallback = hasView(game, 'room') ? 'room' : 'kvm';
  const view = hasView(game, chosen) ? chosen : fallback;
  useEffect(() => {
    if (view !== 'pager') return;
    const leave = () => !isCompactScreen() && setView('room');
    addEventListener('resize', leave);
    return () => removeEventListener('resize', leave);
  }, [view, setView]);
  return [view, setView] as const;
}

const findFirstNode = ({ session }: Game) => rows(session.frame().world, 'node')[0]?.id ?? null;

/** Tracks which pane and server screen are open, and whether the racks can be drawn. */
export function usePanes(game: Game, panels: VisiblePanels) {
  const { session, roles } = game;
  const [view, setView] = useView(game);
  // Store the ID because Windows Setup can rename the server while its screen is open.
  const [node, setNode] = useRetainedState<ScreenId | null>('panes.node', () =>
    view === 'kvm' ? findFirstNode(game) : null,
  );
  const [racks, setRacks] = useState<'loading' | 'ready' | RoomSceneError>(
    roles.technician ? 'loading' : 'ready',
  );
  const room = useRef<RoomHandle | null>(null);
  const stage = useRef<HTMLElement>(null);
  // The cluster view is painted by the same code as the racks, but it does not need Phaser to start.
  const canDrawCluster = racks !== 'noCode';
  const isListInline = racks === 'noGraphics' || racks === 'lostContext';
  const isWide = useMinWidth(stage, SIDE_BY_SIDE_MIN_WIDTH);
  const isCovered = view === 'pager' || (view === 'wiring' && !(isListInline && isWide));
  const dock = useClusterDock(game, {
    screen: view === 'kvm' ? node : null,
    isWide,
    hasClusterView: game.can.clusterView && panels.all && canDrawCluster,
    isCovered,
  });
  const uncover = () => isCovered && setView('room');
  const show = (next: PlayScreenPaneId) => {
    if (next === 'kvm' && node === null) setNode(findFirstNode(game));
    dock.reset();
    setView(next);
  };
  return {
    view,
    node,
    room,
    stage,
    dock,
    show,
    isRoomUp: racks !== 'loading' || !roles.technician,
    hasRacks: racks === 'loading' || racks === 'ready',
    isListInline,
    toggleClusterView: () => {
      uncover();
      dock.setShown(dock.placement === 'none');
    },
    openScreen: (name: string) => {
      show('kvm');
      setNode(name === WORKSTATION_SCREEN ? name : (findNodeByName(session.frame().world, name)?.id ?? null));
    },
    showPort: (port: PortId) => {
      // On a narrow screen, the wiring list covers the rack room.
      if (isCompactScreen()) setView('room');
      room.current?.showPort(port);
    },
    onReady: (handle: RoomHandle | null) => {
      room.current = handle;
      if (handle !== null) setRacks('ready');
    },
    onUnavailable: (error: RoomSceneError) => {
      setRacks(error);
      // The trainee may have opened a server screen while the racks were loading.
      setView((current) => (current === 'room' ? 'wiring' : current));
    },
  };
}
