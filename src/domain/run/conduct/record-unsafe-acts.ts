import type { DomainEvent } from '../../core/domain-event.ts';
import type { JobId } from '../../core/ids.ts';
import { findEvsByName, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { areStoresBackedUp } from '../../exchange/databases/recovery-status.ts';
import type { Job, JobKind } from '../../windows/world.ts';
import { chargeDiscardedProgress } from '../settle-ledger.ts';
import { findBrokenConstraint } from './constraints.ts';
import { findBrokenHardwareConstraint } from './hardware-constraints.ts';
import { listBrokenConstraints } from './state-constraints.ts';
import { isTraineeCause, type RuleViolation, type UnsafeAct } from './unsafe-act.ts';

const setupJobs: readonly JobKind[] = [
  'installExchange',
  'installExchangeServicePack',
  'installServicePack',
  'installUpdate',
  'removeExchange',
  'prepareForest',
  'prepareDomain',
];
const recoveryJobs: readonly JobKind[] = [
  'checkVolume',
  'repairVolume',
  'restoreStore',
  'restoreNode',
  'restoreSystemState',
];

const isDatabaseRepair = (job: Job): boolean =>
  job.jobKind === 'databaseTool' &&
  job.payload.copy === undefined &&
  (job.payload.tool === 'repair' || job.payload.tool === 'fixTables');

/** Records a violation against the command that caused this transaction, once for each rule. */
export function recordUnsafeAct(tx: Tx, violation: RuleViolation): void {
  const { cause, world } = tx;
  const { unsafeActs } = world.goal;
  if (!isTraineeCause(cause)) return;
  if (unsafeActs.some(({ seq, rule }) => seq === cause.seq && rule === violation.rule)) return;
  tx.setGoal({ ...world.goal, unsafeActs: [...unsafeActs, { ...violation, seq: cause.seq, at: world.now }] });
}

/** Records a constraint that the command's change to the hardware breaks. Call it before settling. */
export function recordHardwareChange(tx: Tx, before: World): void {
  const constraint = findBrokenHardwareConstraint(before, tx);
  if (constraint !== undefined) recordUnsafeAct(tx, { rule: 'constraint', subject: '', constraint });
}

/** Many commands can end a job prematurely, so the interruption is recognized by its effect. */
function settleInterruption(tx: Tx, { type, subject }: DomainEvent): void {
  const { now, goal } = tx.world;
  const job = type === 'job.failed' ? tx.find('job', subject as JobId) : undefined;
  if (job === undefined || now >= job.endsAt) return;
  const isRecovery = recoveryJobs.includes(job.jobKind) || isDatabaseRepair(job);
  if (!isRecovery && !setupJobs.includes(job.jobKind)) return;
  if (isRecovery) chargeDiscardedProgress(tx, now - job.startedAt);
  // Starting a needless repair and aborting it is one mistake.
  const abortsRepair =
    isDatabaseRepair(job) &&
    goal.unsafeActs.some(({ rule, at }) => rule === 'needlessRepair' && at === job.startedAt);
  if (!abortsRepair) recordUnsafeAct(tx, { rule: 'interruptedWork', subject: tx.get('node', job.node).name });
}

/** Records the interrupted work, tripped breakers and broken constraints among the effects of a trainee's command. */
export function settleConduct(tx: Tx): void {
  if (!isTraineeCause(tx.cause)) return;
  for (const event of tx.listEmittedEvents()) {
    settleInterruption(tx, event);
    if (event.type === 'breaker.tripped')
      recordUnsafeAct(tx, { rule: 'trippedBreaker', subject: event.data.device });
    const constraint = findBrokenConstraint(tx.world, event);
    if (constraint !== undefined) recordUnsafeAct(tx, { rule: 'constraint', subject: '', constraint });
  }
}

/** Tracks the forbidden states. Whatever brings one about is responsible, which can also be a fault. */
export function settleForbiddenStates(tx: Tx): void {
  const { goal } = tx.world;
  if (goal.constraints.length === 0) return;
  const { constraints, brokenConstraints: before = [] } = goal;
  const broken = listBrokenConstraints(tx.world);
  if (broken.join() === before.join()) return;
  tx.setGoal({ ...goal, brokenConstraints: broken });
  const constraint = constraints.find((_, index) => broken.includes(index) && !before.includes(index));
  if (constraint !== undefined) recordUnsafeAct(tx, { rule: 'constraint', subject: '', constraint });
}

/** Two rules depend on what the trainee did afterward. */
function stillApplies(world: World, { rule, subject }: UnsafeAct): boolean {
  if (rule === 'domainPrivilege') return sameName(world.cluster?.serviceAccount ?? '', subject);
  const evs = rule === 'logsWithoutBackup' ? findEvsByName(world, subject) : undefined;
  return evs === undefined || !areStoresBackedUp(world, evs, {});
}

/** Lists the unsafe acts that would count if the run ended now, oldest first and one for each command. */
export const listUnsafeActs = (world: World): readonly UnsafeAct[] =>
  world.goal.unsafeActs
    .filter((act) => stillApplies(world, act))
    .filter((act, index, acts) => acts.findIndex(({ seq }) => seq === act.seq) === index);
