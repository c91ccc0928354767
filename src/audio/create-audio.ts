import type { DomainEvent } from '#domain';
import { type Ambience, createAmbiencePlayer, SILENCE } from './ambience.ts';
import { type CaptionKey, findSoundCue, type SoundCue } from './cue-table.ts';
import { loadHowlerPlayer } from './howler-player.ts';
import type { SoundPlayer } from './sound-player.ts';
import type { CueName } from './sprite-ranges.ts';

/** Audio settings that persist between visits. */
export interface AudioSettings {
  /** Ranges from 0 to 1. */
  readonly volume: number;
  readonly muted: boolean;
}

export interface AudioOptions {
  /** Called for each cue, even if audio is muted or has not loaded. */
  readonly onCaption: (captionKey: CaptionKey) => void;
  /** Adds cues for the steps of a failover, which troubleshooting levels must not reveal. */
  readonly showsInternals?: boolean;
  /** The settings saved during the previous visit. */
  readonly settings?: AudioSettings;
  /** Called when the trainee changes a setting, so that the caller can save it. */
  readonly onSettings?: (settings: AudioSettings) => void;
  /** Loads the sound player. Defaults to Howler; tests can supply a fake. */
  readonly loadPlayer?: () => Promise<SoundPlayer>;
  /** Returns the wall-clock time in milliseconds. */
  readonly now?: () => number;
}

/** Plays and captions the game's sound effects. */
export interface GameAudio {
  /** Plays and captions the cues for these events. Do not pass past events that are only being reviewed. */
  handle(events: readonly DomainEvent[]): void;
  /** Sets the continuous sounds, and captions an alarm when it starts. Pass `SILENCE` to stop them all. */
  setAmbience(ambience: Ambience): void;
  /** Sets the volume, clamped to the range 0 to 1. */
  setVolume(volume: number): void;
  setMuted(muted: boolean): void;
  settings(): AudioSettings;
  /** Loads the sounds. Call it on the first user gesture. Later calls do nothing unless loading failed. */
  unlock(): Promise<void>;
}

/** Minimum interval before a sound repeats. It prevents rapid-fire playback at high simulation speeds. */
const REPEAT_AFTER_MS = 700;
const DEFAULT_SETTINGS: AudioSettings = { volume: 0.6, muted: false };

/** Creates the audio controller. Captions work immediately, but no sound plays until `unlock` is called. */
export function createGameAudio(options: AudioOptions): GameAudio {
  const now = options.now ?? (() => performance.now());
  const lastPlayed = new Map<CueName, number>();
  let settings = options.settings ?? DEFAULT_SETTINGS;
  let player: SoundPlayer | undefined;
  let unlocking: Promise<void> | undefined;
  let ambience = SILENCE;
  let playAmbience: ((ambience: Ambience) => void) | undefined;
  let hasCaptionedFans = false;

  const applyAmbience = (): void => {
    const audible = settings.muted ? SILENCE : ambience;
    playAmbience?.(audible);
    // The fans report nothing new after a pause, so they are captioned only when they are first heard.
    if (hasCaptionedFans || playAmbience === undefined || audible.fans === 0) return;
    hasCaptionedFans = true;
    options.onCaption('caption.fans');
  };
  const apply = (): void => {
    player?.setVolume(settings.volume);
    player?.setMuted(settings.muted);
    applyAmbience();
  };
  const change = (next: AudioSettings): void => {
    settings = next;
    apply();
    options.onSettings?.(settings);
  };
  const playCue = (cue: SoundCue): void => {
    const last = lastPlayed.get(cue.sound);
    const at = now();
    if (last !== undefined && at - last < REPEAT_AFTER_MS) return;
    lastPlayed.set(cue.sound, at);
    player?.play(cue.sound);
    options.onCaption(cue.captionKey);
  };

  return {
    handle: (events) => {
      for (const event of events) {
        const cue = findSoundCue(event, options.showsInternals);
        if (cue !== undefined) playCue(cue);
      }
    },
    setAmbience: (next) => {
      for (const alarm of next.alarms)
        if (!ambience.alarms.includes(alarm)) options.onCaption(`caption.${alarm}`);
      ambience = next;
      applyAmbience();
    },
    setVolume: (volume) => change({ ...settings, volume: Math.max(0, Math.min(1, volume)) }),
    setMuted: (muted) => change({ ...settings, muted }),
    settings: () => settings,
    unlock: () => {
      unlocking ??= (options.loadPlayer ?? loadHowlerPlayer)().then(
        (loaded) => {
          player = loaded;
          playAmbience = createAmbiencePlayer(loaded);
          apply();
        },
        () => {
          // The game is fully playable without sound. Retry on the next user gesture.
          unlocking = undefined;
        },
      );
      return unlocking;
    },
  };
}
