import { strToU8, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { readLevelZip, writeLevelZip } from '../../../src/authoring/zip.ts';

const codeOf = (bytes: Uint8Array): string => {
  const read = readLevelZip('mine.zip', bytes);
  return read.ok ? 'ok' : `${read.error.file}: ${read.error.code}`;
};

describe('level ZIP archive', () => {
  it('preserves file contents in a round trip', () => {
    const read = readLevelZip('mine.zip', writeLevelZip(new Map([['mine/text.de.yaml', 'title: Größe\n']])));
    expect(read.ok && new TextDecoder().decode(read.value.get('mine/text.de.yaml'))).toBe('title: Größe\n');
  });

  it('yields only YAML files and normalizes path separators', () => {
    const files = ['mine\\level.yaml', 'mine/picture.png', '__MACOSX/mine/level.yaml', 'mine/._level.yaml'];
    const read = readLevelZip(
      'mine.zip',
      zipSync(Object.fromEntries(files.map((name) => [name, strToU8('a')]))),
    );
    expect(read.ok && [...read.value.keys()]).toEqual(['mine/level.yaml']);
  });

  it('is rejected if it exceeds the size or file count limit', () => {
    const many = Array.from({ length: 501 }, (_, index) => [`${index}.yaml`, new Uint8Array()]);
    expect(codeOf(zipSync({ 'mine/level.yaml': new Uint8Array(50_000_000) }))).toBe(
      'mine/level.yaml: file.large',
    );
    expect(codeOf(zipSync(Object.fromEntries(many)))).toBe('mine.zip: file.many');
    expect(codeOf(new Uint8Array(9_000_000))).toBe('mine.zip: file.large');
  });

  it('is rejected if it is invalid or truncated', () => {
    const whole = writeLevelZip(new Map([['level.yaml', 'id: 30-mine\n'.repeat(50)]]));
    expect(codeOf(strToU8('no zip'))).toBe('mine.zip: file.zip');
    expect(codeOf(whole.slice(0, -30))).toBe('mine.zip: file.zip');
  });
});
