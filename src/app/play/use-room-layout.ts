import { useRef } from 'react';
import type { PlayScreenPaneId } from '../rack-room/view.ts';
import { useSettings } from '../services/services.ts';
import { useElementSize } from '../shell/use-element-size.ts';
import type { RoomLayoutChoice } from '../store/settings.ts';

/** The narrowest room, in CSS pixels, that fits a server screen beside the cluster view. */
const DOCK_MIN_WIDTH = 1000;

/** Returns the stored room layout, or the cluster view alone while a server screen is docked beside it. */
export function useRoomLayout(view: PlayScreenPaneId) {
  const [{ roomLayout, consoleDocked }, change] = useSettings();
  const main = useRef<HTMLElement>(null);
  const canDock = useElementSize(main).width >= DOCK_MIN_WIDTH;
  const isDocked = canDock && consoleDocked && view === 'kvm';
  return {
    /** Attach this ref to the element that contains the room and the server screen. */
    main,
    canDock,
    isDocked,
    layout: isDocked ? 'cluster' : roomLayout,
    setLayout: (layout: RoomLayoutChoice) => change({ roomLayout: layout }),
  };
}
