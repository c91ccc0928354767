import { z } from 'zod/mini';
import { addDelay, hours } from '#kernel';
import type { CommandSpec } from '../../core/command-spec.ts';
import { checkTimeOfDay, msUntilTimeOfDay } from '../../core/time-of-day.ts';
import type { World } from '../../core/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { setJobSchedule } from '../schedules.ts';
import { repeatIntervals } from '../scripts.ts';
import type { MaintenanceSchedule, RepeatInterval } from '../world.ts';
import {
  checkMaintenanceJobExists,
  type MaintenanceJobRefFields,
  maintenanceJobRefSchemaFields,
  maintenanceJobWarnings,
} from './agent-checks.ts';

export interface PlanMaintenanceJob extends MaintenanceJobRefFields {
  readonly type: 'planMaintenanceJob';
  /** A time of day, such as `22:00`. The job starts at its next occurrence. */
  readonly beginsAt: string;
  /** Delays the first start by this many days. */
  readonly daysLater?: number;
  /** The repeat interval. If absent, the job runs once. */
  readonly every?: RepeatInterval;
  /** The time of day at which a run that is still in progress is canceled. */
  readonly endsAt?: string;
}

const dayMs = hours(24);

/**
 * Returns the schedule that the command would create. A start time equal to the current time means tomorrow.
 */
export function buildMaintenanceSchedule(
  world: World,
  { beginsAt, daysLater = 0, every, endsAt }: PlanMaintenanceJob,
): MaintenanceSchedule {
  const nextAt = addDelay(world.now, (msUntilTimeOfDay(world, beginsAt) || dayMs) + daysLater * dayMs);
  return {
    nextAt,
    ...(every === undefined ? {} : { every }),
    ...(endsAt === undefined
      ? {}
      : { limitMs: msUntilTimeOfDay({ ...world, now: nextAt }, endsAt) || dayMs }),
  };
}

/** Schedules a job, replacing any existing schedule (GX-6). */
export const planMaintenanceJob: CommandSpec<PlanMaintenanceJob> = {
  type: 'planMaintenanceJob',
  schema: () =>
    z.strictObject({
      ...maintenanceJobRefSchemaFields,
      beginsAt: z.string(),
      daysLater: z.optional(z.int().check(z.nonnegative(), z.lte(365))),
      every: z.optional(z.enum(repeatIntervals)),
      endsAt: z.optional(z.string()),
    }),
  query: (world, command) =>
    checkMaintenanceJobExists(world, command) ??
    checkTimeOfDay(world, command.beginsAt) ??
    checkTimeOfDay(world, command.endsAt) ?? {
      ok: true,
      warnings: maintenanceJobWarnings(world, command, buildMaintenanceSchedule(world, command).limitMs),
    },
  execute(tx, command) {
    setJobSchedule(
      tx,
      getNodeByName(tx.world, command.node).id,
      command.job,
      buildMaintenanceSchedule(tx.world, command),
    );
  },
};
