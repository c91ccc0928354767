import { z } from 'zod/mini';
import { classRecordSchema, getExpiryTime, getLevelStorageKey, MAX_RETENTION_DAYS } from '#classroom';
import { DAY_MS, serializeCanonical } from '#kernel';
import { fromClassRecord, toClassRecord } from '../classes/class-format.ts';
import { type AnyClass, withExpiry } from '../classes/class-kinds.ts';
import { mapInSlices, yieldIfBusy } from '../event-loop.ts';
import { hashToken, newId } from '../secrets.ts';
import { type ClassRow, fromClassRow } from '../store/class-rows.ts';
import type { SqlRow, SqlValue } from '../store/database.ts';
import { ARCHIVED_CLASS_TABLES, type ArchiveRows, requireValid, sha256 } from './archive-records.ts';

/** A loaded archive is kept for at least this long. */
const MIN_KEPT_DAYS = 180;

/** Where an archive is loaded to. */
export interface Destination {
  /** The new ID of the course, class or exam session. */
  readonly id: string;
  readonly ownership: Pick<AnyClass, 'owner'>;
  readonly keyOf: (seatId: string) => string;
}

/** An archive with new IDs. The first class is the one that the others belong to. None has a PIN yet. */
export interface RelocatedArchive {
  readonly classes: readonly { readonly definition: AnyClass; readonly orders: number }[];
  readonly tables: Omit<ArchiveRows, 'classes'>;
}

const ID_PATTERN = /^[\w-]{22,64}$/;
const QUOTED_ID_PATTERN = /(?<=")[\w-]{22,64}(?=")/g;

const time = z.int().check(z.minimum(0), z.maximum(8e15));
const text = z.string().check(z.maxLength(200));

/** The server reads every class in order to list classes and to delete expired ones, so all must be valid. */
const classRowSchema = z.object({ id: text, created: time, orders: z.int32(), locked: z.literal([0, 1]) });
const settingsLimitsSchema = z.object({
  title: text,
  levelId: text,
  levelHash: text,
  keptUntil: z.optional(time),
  exam: z.optional(z.object({ keptUntil: time })),
  year: z.optional(z.object({ challengeId: text, design: text, seed: z.optional(z.int32()) })),
  course: z.optional(
    z.object({
      activities: z.array(text),
      current: z.nullable(z.object({ id: text, since: time })),
    }),
  ),
});
const levelSchema = z.object({ id: text, hash: text, objectives: z.array(z.unknown()), texts: z.object({}) });

/**
 * Gives every class and seat of an archive a new ID, and checks that all rows belong to them. Throws if the
 * archive is invalid.
 */
export async function relocateRows(
  archived: ArchiveRows,
  destination: Destination,
): Promise<RelocatedArchive> {
  const ids = await assignIds(archived, destination.id);
  const relocate = (rows: readonly SqlRow[] = []): Promise<readonly SqlRow[]> =>
    mapInSlices(rows, (row) =>
      Object.fromEntries(Object.entries(row).map(([column, value]) => [column, replaceIds(value, ids)])),
    );
  // Classes share levels by digest, so the digest is recomputed rather than trusted.
  const levels = new Map(
    await mapInSlices(archived.levels ?? [], ({ hash, body }) => [hash, toLevelRow(String(body))] as const),
  );
  const classes = await mapInSlices(await relocate(archived.classes), parseClassRow);
  const tables: ArchiveRows = {};
  for (const table of ARCHIVED_CLASS_TABLES) tables[table] = await relocate(archived[table]);
  await mapInSlices(tables.seat_levels ?? [], ({ body }) => levelSchema.parse(JSON.parse(String(body))));
  const root = await checkMembership(
    classes.map(({ definition }) => definition),
    tables,
  );
  const keptUntil = chooseExpiry(root);
  const withLevel = (one: AnyClass): AnyClass => {
    if (one.kind !== 'lab') return one;
    const level = levels.get(getLevelStorageKey(one));
    requireValid(level !== undefined);
    return { ...one, levelDigest: level.hash };
  };
  const tokenHashOf = (id: unknown) => hashToken(destination.keyOf(String(id)));
  return {
    classes: classes.map(({ definition, orders }) => ({
      definition: withExpiry(withLevel(adopt(definition, root, destination)), keptUntil),
      orders,
    })),
    tables: {
      ...tables,
      levels: [...levels.values()].sort((a, b) => a.hash.localeCompare(b.hash)),
      seats: await mapInSlices(tables.seats ?? [], (row) => ({
        ...row,
        token: tokenHashOf(row['id']),
      })),
    },
  };
}

function parseClassRow(row: SqlRow): RelocatedArchive['classes'][number] {
  const { id, created, orders } = classRowSchema.parse(row);
  const definition = fromClassRow({ ...row, pin: '' } as ClassRow);
  const record = toClassRecord(definition);
  classRecordSchema.parse(record);
  settingsLimitsSchema.parse(record.settings);
  // Unknown settings are kept, so they must not override the ID or change their meaning once they are stored.
  requireValid(record.id === id && record.created === created);
  requireValid(serializeCanonical(fromClassRecord(record)) === serializeCanonical(definition));
  return { definition, orders };
}

function toLevelRow(body: string) {
  levelSchema.parse(JSON.parse(body));
  return { hash: sha256(body), body };
}

/** Returns the new ID for each archived ID. */
async function assignIds({ classes = [], seats = [] }: ArchiveRows, rootId: string) {
  const ids = new Map<unknown, string>();
  for (const { id } of [...classes, ...seats]) {
    requireValid(typeof id === 'string' && ID_PATTERN.test(id) && !ids.has(id));
    ids.set(id, ids.size === 0 ? rootId : newId());
    await yieldIfBusy();
  }
  return ids;
}

/** Replaces a value that is an ID, and every ID in a JSON value. */
function replaceIds(value: SqlValue, ids: ReadonlyMap<unknown, string>): SqlValue {
  if (typeof value !== 'string') return value;
  return ids.get(value) ?? value.replace(QUOTED_ID_PATTERN, (id) => ids.get(id) ?? id);
}

/** Checks that the classes form one course, class or exam session, and that every row is part of it. */
async function checkMembership([root, ...activities]: readonly AnyClass[], tables: ArchiveRows) {
  requireValid(root !== undefined && activities.every(({ kind }) => kind !== 'course'));
  const listed = root.kind === 'course' ? root.activities : [];
  requireValid(listed.length === activities.length && activities.every(({ id }) => listed.includes(id)));
  requireValid(root.kind !== 'course' || root.current === null || listed.includes(root.current.id));
  const classIds = new Set<unknown>([root.id, ...listed]);
  const seatIds = new Set(tables.seats?.map(({ id }) => id));
  const isOwnSeat = (id: SqlValue | undefined) => id === undefined || seatIds.has(id);
  for (const rows of Object.values(tables))
    for (const { class: classId, seat, trainee } of rows) {
      requireValid(classIds.has(classId) && isOwnSeat(seat) && isOwnSeat(trainee));
      await yieldIfBusy();
    }
  for (const { id, kind } of [root, ...activities])
    requireValid(kind === 'course' || kind === 'lab' || tables.exams?.some((row) => row['class'] === id));
  return root;
}

function chooseExpiry(root: AnyClass): number {
  const daysFromNow = (days: number) => Date.now() + days * DAY_MS;
  const archived = Math.min(getExpiryTime(toClassRecord(root)), daysFromNow(MAX_RETENTION_DAYS));
  return Math.max(archived, daysFromNow(MIN_KEPT_DAYS));
}

/** Assigns a class to its new owner. An LMS course becomes a course that is joined by PIN. */
function adopt(one: AnyClass, root: AnyClass, { ownership }: Destination): AnyClass {
  if (one.kind === 'course') {
    const { owner: _owner, isLms: _isLms, ...course } = one;
    return { ...course, ...ownership };
  }
  const { owner: _owner, parent: _parent, ...activity } = one;
  if (root.kind !== 'course' || !root.isLms) return { ...activity, ...ownership };
  // The activities of an LMS course are always open.
  return { ...activity, ...ownership, grading: { ...one.grading, openedAt: one.created } };
}
