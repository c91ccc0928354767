import { z } from 'zod/mini';
import { type LegacyActivity, type LegacyArchive, legacyArchiveSchema, legacyRunSchema } from '#classroom';
import type { ActivityDefinition, ClassDefinition } from '../classes/class-kinds.ts';
import type { ClassDraft } from '../classes/new-class.ts';
import { type ActivitySources, withActivitySettings } from '../course/create-activity.ts';
import { mapInSlices } from '../event-loop.ts';
import { newId } from '../secrets.ts';
import { toSettingsColumn } from '../store/class-rows.ts';
import { toNameColumns } from '../store/class-store.ts';
import type { SqlRow } from '../store/database.ts';
import { type ArchiveRows, type ArchiveTable, requireValid } from './archive-records.ts';
import { convertLegacyExam } from './legacy-exam.ts';
import { convertLegacyLab } from './legacy-lab.ts';
import type { LegacyTarget } from './legacy-target.ts';

const outlineSchema = z.looseObject({
  format: legacyArchiveSchema.shape.format,
  activities: z.array(z.looseObject({ runs: z.array(z.unknown()) })),
});

/** Validates a legacy archive one run at a time. Returns null if the value is not such an archive. */
export async function parseLegacyArchive(value: unknown): Promise<LegacyArchive | null> {
  const { data: outline } = outlineSchema.safeParse(value);
  if (outline === undefined) return null;
  const activities = outline.activities.map((activity) => ({ ...activity, runs: [] }));
  const archive = legacyArchiveSchema.parse({ ...outline, activities });
  for (const [index, activity] of archive.activities.entries())
    activity.runs = await mapInSlices(outline.activities[index]?.runs ?? [], (run) =>
      legacyRunSchema.parse(run),
    );
  return archive;
}

/**
 * Rebuilds the rows of a course, class or exam session from an archive of release 265d97c9. The course has no
 * grading version, which means version 1. Its activities are closed, so that no grade changes by itself.
 */
export async function convertLegacyArchive(
  sources: ActivitySources,
  archive: LegacyArchive,
): Promise<ArchiveRows> {
  const { title, rule, trainees, activities } = archive;
  requireValid(rule !== null || activities.length === 1);
  const now = sources.exams.now();
  const tables: Partial<Record<ArchiveTable, SqlRow[]>> = {};
  const add = (table: ArchiveTable, row: SqlRow) => {
    tables[table] ??= [];
    tables[table].push(row);
  };
  const addClass = (id: string, definition: ClassDefinition, orders = 0) => {
    const settings = toSettingsColumn({ id, pin: '', created: now, ...definition });
    add('classes', { id, created: now, settings, orders, locked: 0 });
  };
  const addSeat = (classId: string, id: string, trainee: number, seed: number, hasJoined = true) => {
    const name = trainees[trainee];
    requireValid(name !== undefined);
    add('seats', { id, class: classId, ...toNameColumns(name), seed, joined: hasJoined ? now : 0 });
  };
  const rootId = newId();
  const activityIds = rule === null ? [rootId] : activities.map(() => newId());
  const traineeIds = trainees.map(() => newId());
  if (rule !== null)
    addClass(rootId, { kind: 'course', title, keptUntil: now, activities: activityIds, current: null, rule });

  const seeds = new Map<number, number>();
  for (const [index, activity] of activities.entries()) {
    const classId = activityIds[index] ?? '';
    const seatOf = (trainee: number, seed: number) => {
      seeds.set(trainee, seed);
      const traineeId = traineeIds[trainee] ?? '';
      if (rule === null) return traineeId;
      const seat = newId();
      addSeat(classId, seat, trainee, seed);
      add('activity_seats', { seat, class: classId, trainee: traineeId });
      return seat;
    };
    const target: LegacyTarget = { classId, course: { title, keptUntil: now }, add, seatOf };
    const convert = 'lab' in activity.planned ? convertLegacyLab : convertLegacyExam;
    const draft = await convert(sources, activity, target);
    const definition = rule === null ? draft.definition : withGrading(draft, activity, now);
    addClass(classId, definition, draft.commands?.length);
  }
  for (const [index, id] of traineeIds.entries())
    addSeat(rootId, id, index, seeds.get(index) ?? 0, seeds.has(index));
  return tables;
}

function withGrading(
  { definition }: ClassDraft<ActivityDefinition>,
  { planned, grading, isAssigned, runs }: LegacyActivity,
  now: number,
): ActivityDefinition {
  const activity = withActivitySettings(definition, { ...planned, dueAt: grading.dueAt });
  if (!isAssigned) return activity;
  // The workbook has local times, so an attempt can appear to have ended in the future.
  const ends = runs.flatMap(({ attempts }) => attempts.map(({ endedAt = now }) => endedAt));
  const closedAt = grading.closedAt ?? ends.reduce((latest, end) => Math.max(latest, end), now);
  const openedAt = ends.reduce((earliest, end) => Math.min(earliest, end), closedAt);
  return { ...activity, grading: { ...activity.grading, rule: grading.rule, openedAt, closedAt } };
}
