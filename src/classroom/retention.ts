import { z } from 'zod/mini';
import { DAY_MS } from '#kernel';
import type { ClassRecord } from './class-record.ts';

export const MAX_RETENTION_DAYS = 3660;
const DEFAULT_RETENTION_MS = 30 * DAY_MS;
/** How long before the expiration date the owner is warned, if the server deletes what has expired. */
const WARNING_PERIOD_MS = 14 * DAY_MS;
const OPEN_END_MS = 90 * DAY_MS;

export const retentionDaysSchema = z.int().check(z.minimum(1), z.maximum(MAX_RETENTION_DAYS));
/** Validates a request to keep a class for a number of days from now. */
export const retentionRequestSchema = z.strictObject({ keptDays: retentionDaysSchema });

/** Returns the wall-clock time at which a class expires. */
export const getExpiryTime = ({ created, settings }: ClassRecord): number =>
  settings.exam?.keptUntil ?? settings.keptUntil ?? created + DEFAULT_RETENTION_MS;

export const isExpiring = (record: ClassRecord, now: number): boolean =>
  getExpiryTime(record) - now < WARNING_PERIOD_MS;

/** Whether a class is due for deletion. */
export const isExpired = (record: ClassRecord, now: number): boolean => getExpiryTime(record) < now;

/** Returns the closing time of a course's quiz or exam that has no due date. An expired course can still be taught. */
export const getOpenEndTime = (expiryTime: number, now: number): number =>
  Math.max(expiryTime, now) + OPEN_END_MS;

/** Omits the activities of courses, which are listed, kept and deleted with their course. */
export function omitActivities(classes: readonly ClassRecord[]): readonly ClassRecord[] {
  const activities = new Set(classes.flatMap(({ settings }) => settings.course?.activities ?? []));
  return classes.filter(({ id }) => !activities.has(id));
}
