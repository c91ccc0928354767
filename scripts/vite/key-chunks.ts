import { normalizePath } from 'vite';
import { getKeyFilePrefix, type KeySet } from '../../src/exam/hosted/answer-keys.ts';

/** The modules that contain answer keys. The first group of each pattern names the chunk. */
const KEY_MODULES: readonly (readonly [pattern: RegExp, set: KeySet])[] = [
  [/^\0virtual:(question-bank|question-index|retired-items|rooms)$/, 'bank'],
  [/^\0virtual:performance-tasks\/(.+)$/, 'bank'],
  // This file lists incorrect answers.
  [/\/questions\/review\/(contrasts)\.json$/, 'bank'],
  [/^\0virtual:(parallel-forms)$/, 'forms'],
];

/** Gives each module with answer keys a chunk of its own, which the class server recognizes by its name. */
export function nameKeyChunk(id: string): string | null {
  for (const [pattern, set] of KEY_MODULES) {
    const name = pattern.exec(normalizePath(id))?.[1];
    if (name !== undefined) return getKeyFilePrefix(set) + name;
  }
  return null;
}
