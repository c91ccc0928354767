import { addDelay, hours, minutes } from '#kernel';
import type { NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import { isWindowsRunning } from '../windows/computers.ts';
import type { ComputerNode } from '../windows/world.ts';
import { patchMaintenanceJob } from './agent-changes.ts';
import { findActiveMaintenanceRun } from './agents.ts';
import { beginMaintenance } from './runs.ts';
import { estimateMaintenanceImpact } from './scripts.ts';
import type { MaintenanceJob, MaintenanceSchedule, RepeatInterval } from './world.ts';

/** The length of each repeat interval in days. The engine has no calendar, so a month has 30 days [SIM]. */
const intervalDays: Readonly<Record<RepeatInterval, number>> = { day: 1, week: 7, month: 30 };

/** Users are notified this many minutes before a scheduled run (GX-24). */
const noticeMinutes = 15;

const timerOf = (node: NodeId, job: string): string => `plan:${node}:${job.toLowerCase()}`;

/** Sets or clears a job's schedule, and queues its next notification and start. */
export function setJobSchedule(
  tx: Tx,
  node: NodeId,
  job: string,
  plan: MaintenanceSchedule | undefined,
): void {
  const timer = timerOf(node, job);
  tx.cancel('goexchange', timer);
  patchMaintenanceJob(tx, node, job, ({ plan: _old, ...rest }) =>
    plan === undefined ? rest : { ...rest, plan },
  );
  if (plan === undefined) return;
  const waitMs = plan.nextAt - tx.world.now;
  const payload = { node, job, startsAt: plan.nextAt };
  if (waitMs >= minutes(noticeMinutes))
    tx.schedule('goexchange', { type: 'NOTICE', ...payload }, waitMs - minutes(noticeMinutes), timer);
  tx.schedule('goexchange', { type: 'START', ...payload }, waitMs, timer);
}

/** Advances a schedule to its next future start. Returns undefined if there is none. */
function nextCycle(
  { world: { now } }: Tx,
  plan: MaintenanceSchedule | undefined,
): MaintenanceSchedule | undefined {
  if (plan === undefined || plan.nextAt > now) return plan;
  if (plan.every === undefined) return undefined;
  const cycleMs = hours(24 * intervalDays[plan.every]);
  return { ...plan, nextAt: addDelay(now, cycleMs - ((now - plan.nextAt) % cycleMs)) };
}

/** Notifies the affected users that their mailboxes are about to become unavailable (GX-24). */
export function announceMaintenance(tx: Tx, node: ComputerNode, job: MaintenanceJob): void {
  const { users } = estimateMaintenanceImpact(tx.world, node, job);
  if (users === 0 || !isWindowsRunning(tx.world, node.id)) return;
  tx.emit('goexchange.announced', node.id, { node: node.name, job: job.name, users, minutes: noticeMinutes });
}

/**
 * Starts a job at its scheduled time, or records a missed start if the node is down or busy (GX-6). Either
 * way, a recurring schedule then advances to its next cycle (GX-47).
 */
export function startScheduledJob(tx: Tx, node: ComputerNode, job: MaintenanceJob): void {
  if (isWindowsRunning(tx.world, node.id) && findActiveMaintenanceRun(node) === undefined)
    beginMaintenance(tx, node, job, job.plan?.limitMs);
  else {
    patchMaintenanceJob(tx, node.id, job.name, (row) => ({ ...row, missedAt: tx.world.now }));
    tx.emit('goexchange.missed', node.id, { node: node.name, job: job.name }, 'warning');
  }
  setJobSchedule(tx, node.id, job.name, nextCycle(tx, job.plan));
}

/** Queues any schedules that have no timer, which happens after a node is restored from backup. */
export function requeueMissingScheduleTimers(tx: Tx, node: ComputerNode): void {
  for (const { name, plan } of node.goexchange?.jobs ?? []) {
    if (plan === undefined) continue;
    const timer = timerOf(node.id, name);
    const isQueued = tx.world.queue.some(
      ({ timerId, event }) => timerId === timer && event.startsAt === plan.nextAt,
    );
    if (!isQueued) setJobSchedule(tx, node.id, name, nextCycle(tx, plan));
  }
}
