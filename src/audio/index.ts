export { type AudioOptions, type AudioSettings, createAudio, type GameAudio } from './create-audio.ts';
export type { CaptionKey } from './cue-table.ts';
