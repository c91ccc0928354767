import { createHash, randomInt } from 'node:crypto';
import { type InstructorCommandBody, toLabFlags } from '#classroom';
import { simVersion } from '#domain';
import type { CompiledLevel } from '#levels';
import { getLevelActivity, hasRepeatedIncident } from '#session';
import { hashToken, newId, newPin, SEED_UPPER_BOUND } from '../secrets.ts';
import { appendCommand, type ClassStore } from '../store/class-store.ts';
import type { Queries } from '../store/database.ts';
import { DetachedRows } from '../store/detached-rows.ts';
import { toJson } from '../store/json.ts';
import type { Tables } from '../store/tables.ts';
import type { ActivityDefinition, AnyClass, ClassDefinition, ClassLabDefinition } from './class-kinds.ts';

export const getTitlesByLanguage = (
  texts: Readonly<Record<string, { readonly title: string }>>,
): Record<string, string> =>
  Object.fromEntries(Object.entries(texts).map(([language, { title }]) => [language, title]));

/** Returns the ID of a new class. An owner's requests with the same `kind` and `requestId` get the same ID. */
export const deriveClassId = (
  kind: AnyClass['kind'],
  owner: string | undefined,
  requestId: string | undefined,
): string => (requestId === undefined ? newId() : hashToken(JSON.stringify([kind, owner, requestId])));

/** A validated class that has not been stored yet, with everything that is stored along with it. */
export interface ClassDraft<Definition extends ClassDefinition = ClassDefinition> {
  readonly id: string;
  readonly definition: Definition;
  readonly created?: number;
  readonly level?: Tables['levels'];
  readonly exam?: Omit<Tables['exams'], 'class'>;
  readonly commands?: readonly InstructorCommandBody[];
}

export type LabDraftOptions = Pick<
  ClassLabDefinition,
  'title' | 'owner' | 'levelId' | 'seeds' | 'clock' | 'keptUntil'
>;

const POOL_DRAWS = 256;

/** A custom shift that repeats an incident on every seed needs no pool either. */
function drawSeedPool(level: CompiledLevel): Pick<ClassLabDefinition, 'seedPool'> {
  const seedPool = Array.from({ length: POOL_DRAWS }, () => randomInt(SEED_UPPER_BOUND)).filter(
    (seed) => !hasRepeatedIncident(level, seed),
  );
  return seedPool.length > 1 && seedPool.length < POOL_DRAWS ? { seedPool } : {};
}

/** Drafts a class in which trainees play a level. */
export function draftLab(
  id: string,
  level: CompiledLevel,
  options: LabDraftOptions,
): ClassDraft<ClassLabDefinition> {
  // Levels compiled on the server also contain their validation runs, which players do not need.
  const body = toJson({ ...level, blunders: undefined });
  const levelDigest = createHash('sha256').update(body).digest('hex');
  const titles = getTitlesByLanguage(level.texts);
  return {
    id,
    definition: {
      kind: 'lab',
      ...options,
      levelHash: level.hash,
      levelDigest,
      simVersion,
      titles,
      ...toLabFlags(level),
      ...drawSeedPool(level),
      ...(!getLevelActivity(level).allowsSharedClock && { clock: 'own' }),
    },
    level: { hash: levelDigest, body },
  };
}

/** Makes a draft an activity of a course. */
export const withParent = (draft: ClassDraft<ActivityDefinition>, { id, pin }: AnyClass): ClassDraft => ({
  ...draft,
  definition: { ...draft.definition, parent: { courseId: id, coursePin: pin } },
});

/**
 * Stores a class and, if it is a course, its activities in one transaction. If a class with this ID exists or is
 * being stored, returns that class and changes nothing.
 */
export async function getOrCreateClass(
  store: ClassStore,
  draft: ClassDraft,
  activities: readonly ClassDraft<ActivityDefinition>[] = [],
): Promise<AnyClass> {
  // A derived ID can be that of a class whose rows are still being deleted or moved.
  await DetachedRows.waitUntilGone(store.database, draft.id);
  return store.db.transaction().execute(async (db) => {
    const { record, isNew } = await insertDraft(store, db, draft);
    if (!isNew) return record;
    for (const activity of activities) await insertDraft(store, db, withParent(activity, record));
    // Classes share levels. A fixed order prevents deadlocks between transactions that add the same ones.
    const levels = [draft, ...activities].flatMap(({ level }) => level ?? []);
    for (const level of levels.sort((a, b) => a.hash.localeCompare(b.hash)))
      await db
        .insertInto('levels')
        .values(level)
        .onConflict((conflict) => conflict.doNothing())
        .execute();
    return record;
  });
}

/** Inserts a class with an unused PIN, its exam and its commands, unless a class with this ID exists. */
export async function insertDraft(
  store: ClassStore,
  db: Queries,
  draft: ClassDraft,
): Promise<{ readonly record: AnyClass; readonly isNew: boolean }> {
  const { id, definition, created = Date.now(), exam, commands = [] } = draft;
  const record: AnyClass = { id, pin: newPin(), created, ...definition };
  if (!(await store.addClass(record, db))) {
    const existing = await store.classBy('id', id, db);
    return existing === null ? insertDraft(store, db, draft) : { record: existing, isNew: false };
  }
  if (exam !== undefined)
    await db
      .insertInto('exams')
      .values({ class: id, ...exam })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
  for (const command of commands) await appendCommand(db, id, command, created);
  return { record, isNew: true };
}
