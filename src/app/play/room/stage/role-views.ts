import type { Game } from '../../../game/game.ts';
import type { PlayScreenPaneId } from '../../rack-room/view.ts';

/** Whether the user's roles include a pane. Without the racks, the incident lead's room is the cluster view. */
export function hasView({ roles: { operator, technician, lead } }: Game, view: PlayScreenPaneId): boolean {
  return { room: technician || (lead && !operator), wiring: technician, kvm: operator, pager: true }[view];
}
