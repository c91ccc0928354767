import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createGameAudio, SILENCE } from '#audio';
import type { DomainEvent, DomainEventDataByType } from '#domain';
import type { SimTime } from '#kernel';

function event<T extends keyof DomainEventDataByType>(type: T, data: DomainEventDataByType[T]): DomainEvent {
  const at = 0 as SimTime;
  return { id: 1, at, cause: { kind: 'start' }, type, subject: 's', data, severity: 'info' } as DomainEvent;
}

const PLUGGED = event('cable.connected', { from: 'a', to: 'b', cableKind: 'lan' });
const LOST = event('users.lost', { evs: 'EVS1', users: 500 });
const QUIET = event('command.accepted', { seq: 1, command: 'cable.connect' });

function setUp() {
  const seen = {
    captions: [] as string[],
    played: [] as string[],
    volumes: [] as number[],
    mutes: [] as boolean[],
    fans: 0,
    loads: 0,
  };
  const clock = { ms: 0 };
  const savedSettings: unknown[] = [];
  const audio = createGameAudio({
    onCaption: (key) => seen.captions.push(key),
    onSettings: (settings) => savedSettings.push(settings),
    settings: { volume: 0.3, muted: true },
    now: () => clock.ms,
    loadPlayer: async () => {
      seen.loads += 1;
      return {
        play: (sound) => seen.played.push(sound),
        setFans: (level) => {
          seen.fans = level;
        },
        setVolume: (volume) => seen.volumes.push(volume),
        setMuted: (muted) => seen.mutes.push(muted),
      };
    },
  });
  return { audio, seen, clock, kept: savedSettings };
}

describe('audio', () => {
  it('shows captions immediately but plays sounds only after the first user gesture', async () => {
    const { audio, seen, clock } = setUp();
    audio.handle([PLUGGED]);
    expect(seen).toMatchObject({ captions: ['caption.plug'], played: [], loads: 0 });
    await audio.unlock();
    clock.ms = 5000;
    audio.handle([PLUGGED, QUIET, LOST]);
    expect(seen.played).toEqual(['plug', 'phone']);
    expect(seen.captions).toEqual(['caption.plug', 'caption.plug', 'caption.phone']);
  });

  it('loads the sounds once and applies the stored settings', async () => {
    const { audio, seen } = setUp();
    await Promise.all([audio.unlock(), audio.unlock()]);
    await audio.unlock();
    expect(seen).toMatchObject({ loads: 1, volumes: [0.3], mutes: [true] });
  });

  it('throttles repeated sounds', async () => {
    const { audio, seen, clock } = setUp();
    await audio.unlock();
    audio.handle([PLUGGED, PLUGGED, PLUGGED]);
    clock.ms = 600;
    audio.handle([PLUGGED]);
    clock.ms = 1400;
    audio.handle([PLUGGED]);
    expect(seen.played).toEqual(['plug', 'plug']);
  });

  it('clamps the volume and saves the volume and mute settings', async () => {
    const { audio, seen, kept: savedSettings } = setUp();
    audio.setVolume(1.7);
    await audio.unlock();
    audio.setMuted(false);
    expect(savedSettings).toEqual([
      { volume: 1, muted: true },
      { volume: 1, muted: false },
    ]);
    expect(seen.mutes).toEqual([true, false]);
  });

  it('keeps working if the sounds fail to load, and retries on the next gesture', async () => {
    const captions: string[] = [];
    let tries = 0;
    const audio = createGameAudio({
      onCaption: (key) => captions.push(key),
      loadPlayer: () => {
        tries += 1;
        return Promise.reject(new Error('offline'));
      },
    });
    await audio.unlock();
    await audio.unlock();
    audio.handle([LOST]);
    expect({ captions, tries }).toEqual({ captions: ['caption.phone'], tries: 2 });
  });

  it('repeats an alarm and loops the fans until they are stopped or muted', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const { audio, seen } = setUp();
    audio.setAmbience({ fans: 0.2, alarms: ['driveAlarm'] });
    await audio.unlock();
    expect(seen).toMatchObject({ fans: 0, played: [], captions: ['caption.driveAlarm'] });
    audio.setMuted(false);
    vi.advanceTimersByTime(5000);
    expect(seen).toMatchObject({ fans: 0.2, played: ['driveAlarm', 'driveAlarm'] });
    audio.setMuted(true);
    expect([seen.fans, vi.getTimerCount()]).toEqual([0, 0]);
    audio.setMuted(false);
    audio.setAmbience(SILENCE);
    expect([seen.fans, vi.getTimerCount()]).toEqual([0, 0]);
    expect(seen.captions).toEqual(['caption.driveAlarm', 'caption.fans']);
  });

  it('plays the victory sound only when the level is won', () => {
    const { audio, seen } = setUp();
    audio.handle([event('level.ended', { outcome: 'lost' })]);
    expect(seen.captions).toEqual([]);
    audio.handle([event('level.ended', { outcome: 'won' })]);
    expect(seen.captions).toEqual(['caption.won']);
  });
});
