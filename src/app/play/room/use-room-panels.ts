import { useResolvedValue } from '../../shell/use-resolved-value.ts';

async function loadRoomPanels() {
  const { ClusterDiagram, CurrentObjectiveBar, Dialogs, Overlays, Setbacks, Sidebar, UnreadCount } =
    await import('./room-panels.tsx');
  return { ClusterDiagram, CurrentObjectiveBar, Dialogs, Overlays, Setbacks, Sidebar, UnreadCount };
}

/**
 * Returns the panels around the rack room, or null until they have loaded. The download starts when the room
 * is ready, so that the racks appear first.
 */
export function useRoomPanels(isRoomReady: boolean) {
  return useResolvedValue(async () => (isRoomReady ? loadRoomPanels() : null), String(isRoomReady));
}
