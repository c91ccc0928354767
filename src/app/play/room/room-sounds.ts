import type { Alarm, Ambience } from '#audio';
import type { World } from '#domain';
import {
  getNominalWatts,
  getPartLed,
  getPowerSourceLed,
  isDeviceOn,
  isPowerSource,
  listDeviceParts,
  rows,
} from '#domain/selectors';
import type { Session } from '#session';
import { createStore, type Store } from '../../platform/store/external-store.ts';

/** The fans reach their loudest level, which stays well below that of the cues, at this load. */
const LOUDEST_FANS = { watts: 5000, level: 0.3 };

export interface AlarmSource {
  /** Identifies one cause, so that a second one is heard after the first has been silenced. */
  readonly id: string;
  readonly alarm: Alarm;
}

/** Lists the failed drives and the power sources in trouble. It reads only LEDs, so it reveals nothing more. */
export const listAlarmSources = (world: World): readonly AlarmSource[] =>
  rows(world, 'device').flatMap((device): readonly AlarmSource[] => {
    if (isPowerSource(device)) {
      const led = getPowerSourceLed(world, device);
      return led === 'amber' || led === 'flashingAmber'
        ? [{ id: `${device.name}:${led}`, alarm: 'powerAlarm' }]
        : [];
    }
    return listDeviceParts(world, device)
      .filter((part) => part.kind === 'drive' && getPartLed(world, part) === 'amber')
      .map(({ name }) => ({ id: name, alarm: 'driveAlarm' }));
  });

/** Returns what a person in the room hears, without the alarms whose sources are in `silenced`. */
export function getAmbience(world: World, silenced: readonly string[]): Ambience {
  const running = rows(world, 'device').filter(({ id }) => isDeviceOn(world, id));
  const watts = running.reduce((sum, device) => sum + getNominalWatts(device), 0);
  const sources = listAlarmSources(world).filter(({ id }) => !silenced.includes(id));
  return {
    fans: LOUDEST_FANS.level * Math.sqrt(Math.min(1, watts / LOUDEST_FANS.watts)),
    alarms: [...new Set(sources.map(({ alarm }) => alarm))],
  };
}

const silencedAlarms = new WeakMap<Session, Store<readonly string[]>>();

/** Returns the IDs of the alarm sources that the trainee has silenced. */
export function getSilencedAlarmStore(session: Session): Store<readonly string[]> {
  const store = silencedAlarms.get(session) ?? createStore<readonly string[]>([]);
  silencedAlarms.set(session, store);
  return store;
}
