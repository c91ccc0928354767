import {
  listPerformedRoles,
  type ReportedDeskState,
  TEAM_POLL_MS,
  type TeamClock,
  type Teammate,
  type TeamRole,
} from '#classroom';
import type { Member } from './team-store.ts';

/** A member's `seen` time is stored at most this often. */
export const SEEN_INTERVAL_MS = 2000;

/** A member is absent if a teammate has been seen this much later. It leaves time to reload the page. */
export const ABSENT_AFTER_MS = 12_000;

/** If nobody has been seen for this long, the team has not met yet or the server has been unreachable. */
const INTERRUPTION_MS = TEAM_POLL_MS + 2 * SEEN_INTERVAL_MS;

/** The host uploads a running clock every second. */
const UPLOAD_OVERDUE_MS = 2500;

const getLastSeen = (members: readonly Member[]): number => Math.max(...members.map(({ seen }) => seen));

const listPresent = (members: readonly Member[]): readonly Member[] =>
  members.filter(({ seen }) => getLastSeen(members) - seen <= ABSENT_AFTER_MS);

export const listRolesOf = (member: TeamRole, members: readonly Member[]): readonly TeamRole[] =>
  listPerformedRoles(
    member,
    listPresent(members).map(({ role }) => role),
  );

export const describeMembers = (members: readonly Member[]): readonly Teammate[] =>
  members.map(({ name, role }) => ({ name, role, performs: listRolesOf(role, members) }));

/** A paused host uploads rarely, so only its polls show that it is still connected. */
export function describeClock(
  state: Pick<ReportedDeskState, 'isFinished' | 'isPaused' | 'heard'> | null,
  host: Pick<Member, 'seen'> | undefined,
  now: number,
): TeamClock {
  if (state === null || state.isFinished) return 'paused';
  if (state.isPaused) return now - (host?.seen ?? 0) > INTERRUPTION_MS ? 'unknown' : 'paused';
  return now - state.heard > UPLOAD_OVERDUE_MS ? 'unknown' : 'running';
}

/**
 * Returns the seats that count as seen when one member makes a request. After an interruption, the others get
 * time to arrive, so that the first member does not take over their roles.
 */
export function listSeenSeats(seat: string, members: readonly Member[], now: number): readonly string[] {
  const awaited = now - getLastSeen(members) > INTERRUPTION_MS ? listPresent(members) : [];
  return [seat, ...awaited.map((member) => member.seat)];
}
