import { type DeskOverview, getDeskStatus } from '#classroom';
import { t } from '#i18n';

/** Names a desk's status. A challenge has no time limit, and is lost by a design without a medal. */
export function formatDeskStatus(desk: DeskOverview, clock: number): string {
  const status = getDeskStatus(desk, clock);
  return t(`class:desk.need.${status === 'lost' && desk.row?.design ? 'noMedal' : status}`);
}
