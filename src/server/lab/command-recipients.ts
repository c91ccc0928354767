import {
  type InstructorCommand,
  type InstructorCommandBody,
  isDeskConnected,
  type ReportedDeskState,
} from '#classroom';
import type { SeatIn } from '../classes/class-kinds.ts';
import { isStarted } from '../store/checkpoints.ts';

type SeededSeat = Pick<SeatIn, 'id' | 'seed'>;

/** A trainee who read the briefing and left has no run in progress, but one who is reading it now does. */
export const isRunInProgress = (
  state: ReportedDeskState | undefined,
  now: number,
): state is ReportedDeskState =>
  state !== undefined && state.isFinished !== true && (isStarted(state) || isDeskConnected(state.heard, now));

/** Limits an immediate simulation command to the runs that its recipients have in progress. */
export function findRunsInProgress(
  to: InstructorCommandBody['to'],
  seats: readonly SeededSeat[],
  states: ReadonlyMap<string, ReportedDeskState>,
  now: number,
): Pick<InstructorCommand, 'to' | 'attempts' | 'seeds'> {
  const runs = (to === 'all' ? [...states.keys()] : to).flatMap((seat) => {
    const state = states.get(seat);
    return isRunInProgress(state, now) ? [[seat, state.attempt] as const] : [];
  });
  const attempts = Object.fromEntries(runs);
  const seeds = Object.fromEntries(
    seats.filter(({ id }) => id in attempts).map(({ id, seed }) => [id, seed]),
  );
  return { to: runs.map(([seat]) => seat), attempts, seeds };
}

/** Returns a command as one desk receives it, without its other recipients. Null for any other seat. */
export function toOwnCommand(
  { seeds, ...command }: InstructorCommand,
  { id, seed }: SeededSeat,
): InstructorCommand | null {
  if (command.to === 'all') return command;
  if (!command.to.includes(id) || (seeds?.[id] ?? seed) !== seed) return null;
  const attempt = command.attempts?.[id];
  return { ...command, to: [id], ...(attempt !== undefined && { attempts: { [id]: attempt } }) };
}
