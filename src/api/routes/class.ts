import { z } from 'zod/mini';
import {
  ARCHIVE_LIMITS_MB,
  BYTES_PER_MB,
  changeImpactSchema,
  classFindingsSchema,
  classRecordSchema,
  courseActivitySchema,
  gradebookSchema,
  proposedChangeSchema,
  retentionRequestSchema,
  undeliveredGradesSchema,
} from '#classroom';
import type { CompiledLevel, LevelWithFaultyRuns } from '#levels';
import { outline, readonlyArray, readonlyObject, trusted } from '#schema';
import { route } from '../route.ts';
import { queryFlag } from '../shared-schemas.ts';

/** A class's level. The server adds the faulty runs only if it has the level's source files. */
export type HandoutLevel = CompiledLevel & Partial<Pick<LevelWithFaultyRuns, 'blunders' | 'course'>>;

const list = z.array(z.unknown());
const handoutLevelSchema = outline<HandoutLevel>({
  id: z.string(),
  setup: z.object({ devices: list, cables: list, objectives: list }),
  objectives: list,
  reference: list,
  texts: z.record(z.string(), z.object({ title: z.string(), briefing: list, plan: list, lessons: list })),
});

/** The instructor's routes for any kind of class: a lab, quiz, exam session or course. */
export const classRoutes = {
  list: route('GET', '/class/trainer/classes', {
    response: readonlyObject({
      classes: readonlyArray(classRecordSchema),
      /** The IDs of the custom levels in the server's data folder. */
      levels: readonlyArray(z.string()),
      /** The names of the other instructors, by ID. Only the administrator receives them. */
      owners: z.record(z.string(), z.string()),
    }),
  }),
  remove: route('DELETE', '/class/trainer/classes/:id'),
  setRetention: route('POST', '/class/trainer/classes/:id/retention', { body: retentionRequestSchema }),
  getDamage: route('GET', '/class/trainer/damage', {
    response: readonlyObject({
      damage: z.nullable(
        readonlyObject({
          /** Null if there is no good snapshot. Absent for the teachers of an LMS course. */
          remedy: z.optional(z.nullable(readonlyObject({ command: z.string(), takenAt: z.number() }))),
          /** The classes that cannot be read. Only the administrator receives them. */
          classes: readonlyArray(readonlyObject({ pin: z.string() })),
        }),
      ),
    }),
  }),
  removeDamaged: route('DELETE', '/class/trainer/damage/:pin'),
  getGradebook: route('GET', '/class/trainer/classes/:id/gradebook', { response: gradebookSchema }),
  getFindings: route('GET', '/class/trainer/classes/:id/findings', { response: classFindingsSchema }),
  previewImpact: route('POST', '/class/trainer/classes/:id/impact', {
    body: proposedChangeSchema,
    response: changeImpactSchema,
  }),
  listLevels: route('GET', '/class/trainer/classes/:id/levels', {
    query: z.object({ faultyRuns: queryFlag }),
    response: readonlyObject({
      title: z.string(),
      isCourse: z.boolean(),
      levels: readonlyArray(handoutLevelSchema),
      activities: readonlyArray(courseActivitySchema),
    }),
  }),
  listUndelivered: route('GET', '/class/trainer/classes/:id/undelivered', {
    response: undeliveredGradesSchema,
  }),
  resendGrades: route('POST', '/class/trainer/classes/:id/resend'),
  exportRecords: route('GET', '/class/trainer/classes/:id/records', { response: trusted<object>() }),
  loadArchive: route('POST', '/class/trainer/archives', {
    // The server receives a `Buffer`, and validates its contents as it reads them.
    body: z.instanceof(Blob),
    bodyLimit: ARCHIVE_LIMITS_MB.upload * BYTES_PER_MB,
    response: readonlyObject({ class: classRecordSchema, isNew: z.boolean() }),
  }),
};
