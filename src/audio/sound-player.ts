import type { CueName } from './sprite-ranges.ts';

/** The minimal interface that the game requires from an audio library. */
export interface SoundPlayer {
  play(sound: CueName): void;
  /** Sets the volume, from 0 to 1. */
  setVolume(volume: number): void;
  setMuted(muted: boolean): void;
}
