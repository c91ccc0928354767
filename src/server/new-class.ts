import { createHash } from 'node:crypto';
import type { ClassRecord, ClassSettings } from '#classroom';
import { simVersion } from '#domain';
import type { CompiledLevel } from '#levels';
import { newPin } from './secrets.ts';
import type { ClassStore } from './store/class-store.ts';
import { toJson } from './store/json.ts';

export const getTitlesByLanguage = (
  texts: Readonly<Record<string, { readonly title: string }>>,
): Record<string, string> =>
  Object.fromEntries(Object.entries(texts).map(([language, { title }]) => [language, title]));

/** Creates a class for a level, or returns the existing class with this ID. */
export async function getOrCreateClass(
  store: ClassStore,
  id: string,
  level: CompiledLevel,
  options: Pick<ClassSettings, 'title' | 'owner' | 'levelId' | 'seeds' | 'clock' | 'parent' | 'keptUntil'>,
): Promise<ClassRecord> {
  // Levels compiled on the server also contain their validation runs, which players do not need.
  const body = toJson({ ...level, blunders: undefined });
  const levelDigest = createHash('sha256').update(body).digest('hex');
  await store.saveLevel(levelDigest, body);
  return addClassWithNewPin(store, id, {
    ...options,
    levelHash: level.hash,
    levelDigest,
    simVersion,
    levelTitles: getTitlesByLanguage(level.texts),
  });
}

/** Adds a class with an unused PIN, or returns the existing class with this ID. */
export async function addClassWithNewPin(
  store: ClassStore,
  id: string,
  settings: ClassSettings,
  created = Date.now(),
): Promise<ClassRecord> {
  for (;;) {
    const record = { id, pin: newPin(), created, settings };
    if (await store.addClass(record)) return record;
    const existing = await store.classBy('id', id);
    if (existing !== null) return existing;
  }
}
