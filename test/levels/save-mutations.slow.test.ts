import { beforeAll, describe, expect, it } from 'vitest';
import { describeSaveFileError } from '#content';
import { translateEnglish } from '#courseware/translate';
import { minutes } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createSession, openSave, runScript, type SaveFile } from '#session';
import { computeSaveChecksum } from '../../src/session/save-file.ts';
import { createSeededRandomInt } from '../support/seeded-random.ts';
import { getFirstLevel } from './support.ts';

const MUTATIONS = 200;
type RandomInt = (below: number) => number;
type JsonObject = Record<string, unknown>;

let level: CompiledLevel;
let save: SaveFile;

beforeAll(() => {
  level = getFirstLevel();
  const session = createSession({ level, seed: 3 });
  runScript(session, level.reference.slice(0, 20), minutes(6));
  save = session.save();
});

const open = (json: unknown) => openSave(json, (id) => (id === level.id ? level : null));

/**
 * Modifies a copy of the save and recalculates its checksum, so that only schema validation or replay can
 * detect the change.
 */
function mutateSave(change: (content: JsonObject) => void): string {
  const { seal: _seal, ...content } = JSON.parse(JSON.stringify(save)) as SaveFile;
  change(content as JsonObject);
  return JSON.stringify({ ...content, seal: computeSaveChecksum(content) });
}

function mutateEntry(
  pick: RandomInt,
  change: (entry: JsonObject, log: JsonObject[], index: number) => void,
): string {
  return mutateSave((content) => {
    const log = content.log as JsonObject[];
    const index = pick(log.length);
    change(log[index] ?? {}, log, index);
  });
}

const mutations: readonly ((pick: RandomInt) => string)[] = [
  function truncated(pick) {
    return JSON.stringify(save).slice(0, pick(JSON.stringify(save).length - 1));
  },
  function digitChanged(pick) {
    const text = JSON.stringify(save);
    // Skip the stored world, which is used only when the log can no longer be replayed.
    const digits = [...text.slice(0, text.indexOf('"world":')).matchAll(/\d/g)].map((match) => match.index);
    const at = digits[pick(digits.length)] ?? 0;
    return text.slice(0, at) + String((Number(text[at]) + 1) % 10) + text.slice(at + 1);
  },
  function wordChanged(pick) {
    const names = ['NODE1', 'NODE2', 'connectCable', 'power', 'script', 'levelHash'];
    return JSON.stringify(save).replace(names[pick(names.length)] ?? 'NODE1', 'OTHER');
  },
  function missingField(pick) {
    const keys = Object.keys(save).filter((key) => key !== 'seal');
    const key = keys[pick(keys.length)] ?? 'log';
    return mutateSave((content) => delete content[key]);
  },
  function wrongFieldType(pick) {
    const keys = Object.keys(save).filter((key) => key !== 'seal');
    const key = keys[pick(keys.length)] ?? 'log';
    const values = [null, { a: 1 }, -1.5, [], true];
    const value = values[pick(values.length)];
    return mutateSave((content) => {
      content[key] = key === 'log' && Array.isArray(value) ? 'log' : value;
    });
  },
  function extraField() {
    return mutateSave((content) => {
      content.cheat = true;
    });
  },
  function missingEntry(pick) {
    return mutateEntry(pick, (_entry, log, index) => log.splice(index, 1));
  },
  function duplicateEntry(pick) {
    return mutateEntry(pick, (entry, log, index) => log.splice(index, 0, { ...entry }));
  },
  function delayedEntry(pick) {
    return mutateEntry(pick, (entry) => {
      entry.at = Number(entry.at) + 10_000_000;
    });
  },
  function commandUnknown(pick) {
    return mutateEntry(pick, (entry) => {
      entry.command = { type: 'winAtOnce' };
    });
  },
  function commandFieldUnknown(pick) {
    return mutateEntry(pick, (entry) => {
      entry.command = { ...(entry.command as JsonObject), cheat: 1 };
    });
  },
  function otherCommand(pick) {
    return mutateEntry(pick, (entry) => {
      entry.command = { type: 'holdPowerButton', device: 'ARRAY1' };
    });
  },
  function otherSeed(pick) {
    return mutateSave((content) => {
      content.seed = save.seed + 1 + pick(1_000);
    });
  },
  function otherEnd(pick) {
    return mutateSave((content) => {
      content.at = save.at + 1 + pick(100_000);
    });
  },
  function otherLevel() {
    return mutateSave((content) => {
      content.levelId = '99-nowhere';
    });
  },
  function otherHash() {
    return mutateSave((content) => {
      content.hash = '0123456789abcdef';
    });
  },
  function wrongFormat(pick) {
    return ['{}', '[]', 'null', '"save"', '{"format":"solitaire","version":1}', ''][pick(6)] ?? '';
  },
];

describe('save validation', () => {
  it('opens an unmodified save and reproduces its hash', () => {
    const opened = open(JSON.stringify(save));
    expect(opened.ok && opened.value.hash()).toBe(save.hash);
    expect(opened.ok && opened.value.save()).toEqual(save);
  });

  it(`rejects ${MUTATIONS} mutated saves and reports the location of each error`, () => {
    for (let seed = 1; seed <= MUTATIONS; seed++) {
      const mutate = mutations[seed % mutations.length] ?? mutations[0];
      const text = mutate?.(createSeededRandomInt(seed * 104_729)) ?? '';
      const where = `seed ${seed}, ${mutate?.name}`;
      const opened = open(text);
      expect(opened.ok, where).toBe(false);
      if (opened.ok) continue;
      expect(describeSaveFileError(opened.error, translateEnglish), where).not.toMatch(/\{\{|reasons:/);
      if (!['notJson', 'foreign'].includes(opened.error.code)) expect(opened.error.path, where).not.toBe('');
    }
  });

  it('reports a specific error code and path for each type of problem', () => {
    const codeOf = (json: unknown) => {
      const opened = open(json);
      return opened.ok ? 'opened' : `${opened.error.code} ${opened.error.path}`;
    };
    expect(codeOf('{')).toBe('notJson ');
    expect(codeOf('{"a":1}')).toBe('foreign format');
    expect(codeOf({ ...save, version: 3 })).toBe('version version');
    expect(codeOf({ ...save, seed: 4 })).toBe('seal seal');
    expect(codeOf(mutateSave((content) => (content.simVersion = 0)))).toBe('simVersion simVersion');
    expect(codeOf(mutateSave((content) => (content.levelId = 'x')))).toBe('level levelId');
    expect(codeOf(mutateSave((content) => (content.levelHash = '0'.repeat(16))))).toBe(
      'levelChanged levelHash',
    );
    expect(codeOf(mutateSave((content) => ((content.log as JsonObject[])[2] = { seq: 3 })))).toBe(
      'malformed log[2].at',
    );
    expect(codeOf(mutateSave((content) => (content.seed = 4)))).toBe('hash hash');
  });
});
