import type { SoundPlayer } from './sound-player.ts';

/** The alarms that repeat for as long as their cause lasts, with the real time between two signals. */
const ALARM_INTERVALS_MS = { driveAlarm: 5000, powerAlarm: 4000 } as const;

export type Alarm = keyof typeof ALARM_INTERVALS_MS;

/** The continuous sounds of the room. */
export interface Ambience {
  /** The loudness of the fans, from 0 to 1. */
  readonly fans: number;
  readonly alarms: readonly Alarm[];
}

export const SILENCE: Ambience = { fans: 0, alarms: [] };

/** Returns a function that starts and stops the player's continuous sounds to match an ambience. */
export function createAmbiencePlayer(player: SoundPlayer): (ambience: Ambience) => void {
  const timers = new Map<Alarm, ReturnType<typeof setInterval>>();
  return ({ fans, alarms }) => {
    player.setFans(fans);
    for (const [alarm, timer] of timers) {
      if (alarms.includes(alarm)) continue;
      clearInterval(timer);
      timers.delete(alarm);
    }
    for (const alarm of alarms) {
      if (timers.has(alarm)) continue;
      player.play(alarm);
      timers.set(
        alarm,
        setInterval(() => player.play(alarm), ALARM_INTERVALS_MS[alarm]),
      );
    }
  };
}
