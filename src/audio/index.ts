export { type Alarm, type Ambience, SILENCE } from './ambience.ts';
export { type AudioOptions, type AudioSettings, createGameAudio, type GameAudio } from './create-audio.ts';
export type { CaptionKey } from './cue-table.ts';
