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
  /** Time of day, `22:00`: the next such one. */
  readonly beginsAt: string;
  /** So many days after that. */
  readonly daysLater?: number;
  /** Absent = once. */
  readonly every?: Repetition;
  /** Run time limit: the time of day at which it is cancelled. */
  readonly endsAt?: string;
}

const dayMs = hours(24);

/** The plan that the command would make now. A time of day is the next such one, never this very instant. */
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

/** Says when a job runs, in place of the plan that it had (GX-6). */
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
  place: 'GOexchange ▸ job ▸ Plan',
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
