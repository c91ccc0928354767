import { type InstructorCommand, type InstructorCommandBody, OFFLINE_AFTER_MS } from '#classroom';
import { isStarted } from './store/checkpoints.ts';
import type { ReportedDeskState } from './store/tables.ts';

/** A trainee who read the briefing and left has no run in progress, but one who is reading it now does. */
export const isRunInProgress = (
  state: ReportedDeskState | undefined,
  now: number,
): state is ReportedDeskState =>
  state !== undefined &&
  state.isFinished !== true &&
  (isStarted(state) || now - state.heard <= OFFLINE_AFTER_MS);

/** Limits an immediate simulation command to the runs that its recipients have in progress. */
export function findRunsInProgress(
  to: InstructorCommandBody['to'],
  states: ReadonlyMap<string, ReportedDeskState>,
  now: number,
): Pick<InstructorCommand, 'to' | 'attempts'> {
  const runs = (to === 'all' ? [...states.keys()] : to).flatMap((seat) => {
    const state = states.get(seat);
    return isRunInProgress(state, now) ? [[seat, state.attempt] as const] : [];
  });
  return { to: runs.map(([seat]) => seat), attempts: Object.fromEntries(runs) };
}

/**
 * Returns a command as one desk receives it, without its other recipients. Null if it is not for that seat.
 *
 * @param joined when the seat was created. A seat that replaces a removed one has the same ID, but not its runs.
 */
export function toOwnCommand(
  command: InstructorCommand,
  seat: string,
  joined: number,
): InstructorCommand | null {
  if (command.to === 'all') return command;
  if (!command.to.includes(seat)) return null;
  const attempt = command.attempts?.[seat];
  if (attempt !== undefined && command.given < joined) return null;
  return { ...command, to: [seat], ...(attempt !== undefined && { attempts: { [seat]: attempt } }) };
}
