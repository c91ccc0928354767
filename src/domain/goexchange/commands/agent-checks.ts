import { z } from 'zod/mini';
import { must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { Reason } from '../../core/reasons.ts';
import type { World } from '../../core/world.ts';
import { runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { maintenanceJobNamed, runningMaintenance } from '../agents.ts';
import { prospect } from '../readiness.ts';
import { maintenanceCost } from '../scripts.ts';
import type { MaintenanceJob } from '../world.ts';

/** Identifies a maintenance job in a command. */
export interface JobFields {
  readonly node: string;
  readonly job: string;
}

/** The schema shape for `JobFields`. */
export const jobFields = { node: z.string().check(z.minLength(1)), job: z.string() };

/** Checks that the node is running and has GOexchange Server installed. */
export function runningAgent(world: World, node: string): Refusal {
  return (
    runningNode(world, node) ??
    refuseIf(theNode(world, node).goexchange === undefined, 'goexchange.notInstalled', { node })
  );
}

/** Checks that the agent is running and has no job in progress. */
export function idleAgent(world: World, node: string): Refusal {
  const absent = runningAgent(world, node);
  if (absent !== null) return absent;
  const run = runningMaintenance(theNode(world, node));
  return refuseIf(run !== undefined, 'goexchange.busy', { node, job: run?.job ?? '' });
}

/** Checks that the agent is running and that the job exists. */
export function knownJob(world: World, { node, job }: JobFields): Refusal {
  return (
    runningAgent(world, node) ??
    refuseIf(maintenanceJobNamed(theNode(world, node), job) === undefined, 'goexchange.jobUnknown', {
      node,
      job,
    })
  );
}

/** Returns the job named in a validated command. Throws if it does not exist. */
export const theJob = (world: World, { node, job }: JobFields): MaintenanceJob =>
  must(maintenanceJobNamed(theNode(world, node), job));

/** Warns that the job would fail, or else how many users would lose mailbox access while it runs (GX-35). */
export function jobWarnings(world: World, fields: JobFields, limitMs?: number): readonly Reason[] {
  const node = theNode(world, fields.node);
  const job = theJob(world, fields);
  const maintenanceResult = prospect(world, node, job, limitMs);
  if (maintenanceResult !== 'completed')
    return [{ reason: 'goexchange.wouldFail', params: { maintenanceResult } }];
  const { users } = maintenanceCost(world, node, job);
  return users === 0
    ? []
    : [{ reason: 'goexchange.usersLoseMail', params: { users, evs: must(node.goexchange).evs } }];
}
