import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { SOUNDS } from '../../../scripts/audio/sounds.ts';
import { buildSprite } from '../../../scripts/audio/sprite.ts';
import { SPRITE_RANGES } from '../../../src/audio/sprite-ranges.ts';

const HEADER_BYTES = 44;
const MAX_BYTES = 450_000;
const shipped = readFileSync('public/audio/sprite.wav');
const generated = buildSprite(SOUNDS);

function samplesOf(wav: Uint8Array): Int16Array {
  return new Int16Array(wav.buffer.slice(wav.byteOffset + HEADER_BYTES, wav.byteOffset + wav.byteLength));
}

describe('sound sprite', () => {
  it('matches the generated audio and offset table', () => {
    expect(SPRITE_RANGES).toEqual(generated.places);
    const shippedSamples = samplesOf(shipped);
    const generatedSamples = samplesOf(generated.wav);
    expect(shippedSamples.length).toBe(generatedSamples.length);
    // Math.sin and Math.exp can differ in the last bit across machines, so a sample can be off by one.
    const maxDifference = shippedSamples.reduce(
      (max, sample, index) => Math.max(max, Math.abs(sample - (generatedSamples[index] ?? 0))),
      0,
    );
    expect(maxDifference).toBeLessThanOrEqual(1);
  });

  it('is within the size limit', () => {
    expect(shipped.byteLength).toBeLessThan(MAX_BYTES);
  });

  it.each(Object.entries(SPRITE_RANGES))(
    '%s is audible, unclipped and silent at both ends',
    (_name, [startMs, lengthMs]) => {
      const samples = samplesOf(shipped);
      const part = samples.slice(Math.round(startMs * 22.05), Math.round((startMs + lengthMs) * 22.05));
      const loudest = part.reduce((max, sample) => Math.max(max, Math.abs(sample)), 0);
      expect(loudest).toBeGreaterThan(8_000);
      expect(loudest).toBeLessThan(32_000);
      expect(Math.abs(part.at(0) ?? 0)).toBeLessThan(1_200);
      expect(Math.abs(part.at(-1) ?? 0)).toBeLessThan(1_200);
    },
  );
});
