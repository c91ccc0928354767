import { type DeskOverview, getDeskStatus } from '#classroom';
import { t } from '#i18n';

/** Names a desk's status. A challenge or a year has no time limit, and is lost by earning no medal. */
export function formatDeskStatus(desk: DeskOverview, clock: number): string {
  const status = getDeskStatus(desk, clock);
  return t(
    `class:desk.need.${status === 'lost' && (desk.row?.design || desk.row?.year) ? 'noMedal' : status}`,
  );
}
