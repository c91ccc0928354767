import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import type { Reason } from '../../core/reasons.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { findActiveMaintenanceRun, findMaintenanceJobByName } from '../agents.ts';
import { predictMaintenanceRunStatus } from '../readiness.ts';
import { estimateMaintenanceImpact } from '../scripts.ts';
import type { MaintenanceJob } from '../world.ts';

/** Identifies a maintenance job in a command. */
export interface MaintenanceJobRefFields {
  readonly node: string;
  readonly job: string;
}

/** The schema shape for `MaintenanceJobRefFields`. */
export const maintenanceJobRefSchemaFields = { node: z.string().check(z.minLength(1)), job: z.string() };

/** Checks that the node is running and has GOexchange Server installed. */
export function checkAgentRunning(world: World, node: string): CheckResult {
  return (
    checkNodeRunning(world, node) ??
    rejectIf(getNodeByName(world, node).goexchange === undefined, 'goexchange.notInstalled', { node })
  );
}

/** Checks that the agent is running and has no job in progress. */
export function checkAgentIdle(world: World, node: string): CheckResult {
  const rejection = checkAgentRunning(world, node);
  if (rejection !== null) return rejection;
  const run = findActiveMaintenanceRun(getNodeByName(world, node));
  return rejectIf(run !== undefined, 'goexchange.busy', { node, job: run?.job ?? '' });
}

/** Checks that the agent is running and that the job exists. */
export function checkMaintenanceJobExists(world: World, { node, job }: MaintenanceJobRefFields): CheckResult {
  return (
    checkAgentRunning(world, node) ??
    rejectIf(
      findMaintenanceJobByName(getNodeByName(world, node), job) === undefined,
      'goexchange.jobUnknown',
      {
        node,
        job,
      },
    )
  );
}

/** Returns the job named in a validated command. Throws if it does not exist. */
export const getMaintenanceJob = (world: World, { node, job }: MaintenanceJobRefFields): MaintenanceJob =>
  assertDefined(findMaintenanceJobByName(getNodeByName(world, node), job));

/** Warns that the job would fail, or else how many users would lose mailbox access while it runs (GX-35). */
export function maintenanceJobWarnings(
  world: World,
  fields: MaintenanceJobRefFields,
  limitMs?: number,
): readonly Reason[] {
  const node = getNodeByName(world, fields.node);
  const job = getMaintenanceJob(world, fields);
  const maintenanceResult = predictMaintenanceRunStatus(world, node, job, limitMs);
  if (maintenanceResult !== 'completed')
    return [{ reason: 'goexchange.wouldFail', params: { maintenanceResult } }];
  const { users } = estimateMaintenanceImpact(world, node, job);
  return users === 0
    ? []
    : [{ reason: 'goexchange.usersLoseMail', params: { users, evs: assertDefined(node.goexchange).evs } }];
}
