import { z } from 'zod/mini';
import { DAY_MS } from '#kernel';
import type { ClassRecord } from './class-record.ts';

export const MAX_RETENTION_DAYS = 3650;
const DEFAULT_RETENTION_MS = 30 * DAY_MS;
/** How long before the expiration date the owner is warned. */
const WARNING_PERIOD_MS = 14 * DAY_MS;
/** How long the owner has to react to the warning. */
const NOTICE_MS = 7 * DAY_MS;
/** How long expired data is kept for an owner who does not sign in and therefore cannot be warned. */
const MAX_POSTPONEMENT_MS = 90 * DAY_MS;

export const retentionDaysSchema = z.int().check(z.minimum(1), z.maximum(MAX_RETENTION_DAYS));
/** Validates a request to keep a class for a number of days from now. */
export const retentionRequestSchema = z.strictObject({ keptDays: retentionDaysSchema });

/** Returns the wall-clock time at which a class expires. */
export const getExpiryTime = ({ created, settings }: ClassRecord): number =>
  settings.exam?.keptUntil ?? settings.keptUntil ?? created + DEFAULT_RETENTION_MS;

export const isExpiring = (record: ClassRecord, now: number): boolean =>
  getExpiryTime(record) - now < WARNING_PERIOD_MS;

/** Returns the wall-clock time by which a class is deleted even if its owner is never warned. */
export const getLatestDeletionTime = (expiryTime: number): number => expiryTime + MAX_POSTPONEMENT_MS;

/** Returns the wall-clock time at which a class is deleted, which is postponed until its owner has had notice. */
export function getDeletionTime(record: ClassRecord): number {
  const expiry = getExpiryTime(record);
  const endOfNotice = (record.settings.warnedAt ?? Number.POSITIVE_INFINITY) + NOTICE_MS;
  return Math.min(Math.max(expiry, endOfNotice), getLatestDeletionTime(expiry));
}

/** Omits the activities of courses, which are listed, kept and deleted with their course. */
export function omitActivities(classes: readonly ClassRecord[]): readonly ClassRecord[] {
  const activities = new Set(classes.flatMap(({ settings }) => settings.course?.activities ?? []));
  return classes.filter(({ id }) => !activities.has(id));
}
