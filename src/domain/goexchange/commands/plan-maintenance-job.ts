import { z } from 'zod/mini';
import { after, hours } from '#kernel';
import type { CommandSpec } from '../../core/command-spec.ts';
import { timeRefusal, untilTimeOfDay } from '../../core/time-of-day.ts';
import type { World } from '../../core/world.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { putPlan } from '../plans.ts';
import { repetitions } from '../scripts.ts';
import type { MaintenancePlan, Repetition } from '../world.ts';
import { type JobFields, jobFields, jobWarnings, knownJob } from './agent-checks.ts';

export interface PlanMaintenanceJob extends JobFields {
  readonly type: 'planMaintenanceJob';
  /** A time of day, such as `22:00`. The job starts at its next occurrence. */
  readonly beginsAt: string;
  /** Delays the first start by this many days. */
  readonly daysLater?: number;
  /** If absent, the job runs once. */
  readonly every?: Repetition;
  /** The time of day at which a run that is still in progress is canceled. */
  readonly endsAt?: string;
}

const dayMs = hours(24);

/**
 * Returns the schedule that the command would create. A start time equal to the current time means tomorrow.
 */
export function maintenancePlanOf(
  world: World,
  { beginsAt, daysLater = 0, every, endsAt }: PlanMaintenanceJob,
): MaintenancePlan {
  const nextAt = after(world.now, (untilTimeOfDay(world, beginsAt) || dayMs) + daysLater * dayMs);
  return {
    nextAt,
    ...(every === undefined ? {} : { every }),
    ...(endsAt === undefined ? {} : { limitMs: untilTimeOfDay({ ...world, now: nextAt }, endsAt) || dayMs }),
  };
}

/** Schedules a job, replacing any existing schedule (GX-6). */
export const planMaintenanceJob: CommandSpec<PlanMaintenanceJob> = {
  type: 'planMaintenanceJob',
  schema: () =>
    z.strictObject({
      ...jobFields,
      beginsAt: z.string(),
      daysLater: z.optional(z.int().check(z.nonnegative(), z.lte(365))),
      every: z.optional(z.enum(repetitions)),
      endsAt: z.optional(z.string()),
    }),
  place: 'GOexchange ▸ job ▸ Schedule',
  query: (world, command) =>
    knownJob(world, command) ??
    timeRefusal(world, command.beginsAt) ??
    timeRefusal(world, command.endsAt) ?? {
      ok: true,
      warnings: jobWarnings(world, command, maintenancePlanOf(world, command).limitMs),
    },
  execute(tx, command) {
    putPlan(tx, theNode(tx.world, command.node).id, command.job, maintenancePlanOf(tx.world, command));
  },
};
