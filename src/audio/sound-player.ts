import type { CueName } from './sprite-ranges.ts';

/** The minimal interface that the game requires from an audio library. */
export interface SoundPlayer {
  play(sound: CueName): void;
  /** Loops the fan noise at a share of the volume, from 0 to 1. A level of 0 stops it. */
  setFans(level: number): void;
  /** Sets the volume, from 0 to 1. */
  setVolume(volume: number): void;
  setMuted(muted: boolean): void;
}
