import { SAMPLE_RATE, type Sound } from './synth.ts';

/** A WAV file that contains all sounds, with each sound's offset and duration in milliseconds. */
export interface AudioSprite {
  readonly wav: Uint8Array;
  readonly places: Readonly<Record<string, readonly [startMs: number, lengthMs: number]>>;
}

/** The silence between sounds, so that playback that stops late does not reach the next sound. */
const GAP_MS = 20;
const HEADER_BYTES = 44;

/** Concatenates the sounds into a 16-bit mono WAV file. Each sound starts on a whole millisecond. */
export function buildSprite(sounds: Readonly<Record<string, Sound>>): AudioSprite {
  const places: Record<string, readonly [number, number]> = {};
  let atMs = 0;
  for (const [name, sound] of Object.entries(sounds)) {
    const lengthMs = Math.ceil((sound.length / SAMPLE_RATE) * 1000);
    places[name] = [atMs, lengthMs];
    atMs += lengthMs + GAP_MS;
  }
  const samples = new Float64Array(Math.ceil((atMs / 1000) * SAMPLE_RATE));
  for (const [name, sound] of Object.entries(sounds)) {
    samples.set(sound, Math.round(((places[name]?.[0] ?? 0) / 1000) * SAMPLE_RATE));
  }
  return { wav: encodeWav(samples), places };
}

function encodeWav(samples: Float64Array): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES + samples.length * 2);
  const view = new DataView(bytes.buffer);
  const writeTag = (offset: number, text: string) => {
    for (let index = 0; index < 4; index += 1) view.setUint8(offset + index, text.charCodeAt(index));
  };
  writeTag(0, 'RIFF');
  view.setUint32(4, bytes.length - 8, true);
  writeTag(8, 'WAVE');
  writeTag(12, 'fmt ');
  view.setUint32(16, 16, true);
  view.setUint16(20, 1, true);
  view.setUint16(22, 1, true);
  view.setUint32(24, SAMPLE_RATE, true);
  view.setUint32(28, SAMPLE_RATE * 2, true);
  view.setUint16(32, 2, true);
  view.setUint16(34, 16, true);
  writeTag(36, 'data');
  view.setUint32(40, samples.length * 2, true);
  samples.forEach((sample, index) => {
    view.setInt16(HEADER_BYTES + index * 2, Math.round(Math.max(-1, Math.min(1, sample)) * 32_767), true);
  });
  return bytes;
}
