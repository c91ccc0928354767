import { computeClassClockState } from './class-clock.ts';
import type { ClassRecord, ClassSettings } from './class-record.ts';
import { isDeskConnected } from './desk-status.ts';
import type { InstructorCommand } from './messages.ts';

/** The parts of a class that determine how its simulated time passes. */
export type ClassTiming = Pick<ClassRecord, 'created'> & { readonly settings: Pick<ClassSettings, 'clock'> };

interface ReportedTime {
  /** The desk's simulated time in ms. */
  readonly now: number;
  /** The wall-clock time of the desk's last message. */
  readonly heard: number;
  readonly isFinished?: boolean | undefined;
}

/**
 * Returns the median simulated time of self-paced desks. Desks that are offline, finished or not yet started
 * count only if no one is playing.
 */
export function getTypicalSimulatedTime(desks: readonly ReportedTime[], serverNow: number): number {
  const playing = desks.filter(
    ({ now, heard, isFinished }) => now > 0 && isFinished !== true && isDeskConnected(heard, serverNow),
  );
  const times = (playing.length > 0 ? playing : desks).map(({ now }) => now).toSorted((a, b) => a - b);
  return times[Math.floor((times.length - 1) / 2)] ?? 0;
}

/**
 * Returns the simulated time in ms at which a command took effect. Release 8a3d0fce did not record it for
 * self-paced classes, so the real time since the class was created takes its place.
 */
export function getCommandSimulatedTime(
  { n, at, given, sentAt }: InstructorCommand,
  commands: readonly InstructorCommand[],
  { created, settings }: ClassTiming,
): number {
  if (at !== null) return at;
  if (settings.clock === 'own') return sentAt ?? Math.max(0, given - created);
  const earlier = commands.filter((other) => other.n < n);
  return computeClassClockState(earlier, given).at;
}
