import { type DeskOverview, getDeskStatus } from '#classroom';
import { describeCommand } from '#content';
import { t, translate } from '#i18n';

/** Names a desk's status. A challenge or a year has no time limit, and is lost by earning no medal. */
export function formatDeskStatus(desk: DeskOverview, clock: number): string {
  const status = getDeskStatus(desk, clock);
  return t(
    `class:desk.need.${status === 'lost' && (desk.row?.design || desk.row?.year) ? 'noMedal' : status}`,
  );
}

/**
 * Names the action that a desk is repeating or the objective on which it is stuck. Returns null for any other status.
 *
 * @param titles the level's objective titles, by ID
 */
export function formatStruggle(
  desk: DeskOverview,
  clock: number,
  titles: Readonly<Record<string, string>>,
): string | null {
  const { struggle, row } = desk;
  if (struggle?.kind !== getDeskStatus(desk, clock)) return null;
  if (struggle.kind === 'repeating')
    return t('class:desk.repeating', {
      number: struggle.count,
      action: describeCommand(struggle.command, translate),
    });
  const objective = row?.objective ?? '';
  return t('class:desk.stuck', {
    minutes: Math.floor(struggle.activeMs / 60_000),
    objective: titles[objective] ?? objective,
  });
}
