import {
  findEvsByName,
  getBackupState,
  getDatabaseFile,
  getDismountReason,
  getMailCompleteness,
  getShutdownState,
  getToolProgram,
  isStoreRunning,
  type Job,
  rows,
  sameName,
  type World,
} from '#domain';
import { findSelectedStore } from './database-steps.ts';
import type { ExpectationCheckResult } from './hardware.ts';
import type { Expectation } from './scenario-schema.ts';

/** Checks a store's state, mailboxes and database. Defaults to the EVS's first mailbox store. */
export function checkStore(
  world: World,
  { store: where = { evs: '' }, ...expected }: Expectation,
): ExpectationCheckResult {
  const evs = findEvsByName(world, where.evs);
  const placed = findSelectedStore(world, where);
  if (evs === undefined || placed === undefined)
    return `store ${where.store ?? `Mailbox Store (${where.evs})`} does not exist`;
  const { name, mailboxes } = placed.store;
  const problem = getDismountReason(world, evs, placed);
  const file = getDatabaseFile(world, evs, placed);
  const closedState = file === undefined ? 'missing' : getShutdownState(file);
  const shutdown = isStoreRunning(world, evs, placed) ? 'dirty' : closedState;
  const mail = getMailCompleteness(placed.store, world.now);
  if ((expected.mounted ?? problem === null) !== (problem === null))
    return `${name} is ${problem ?? 'mounted'}`;
  if ((expected.shutdown ?? shutdown) !== shutdown) return `the database of ${name} is ${shutdown}`;
  if ((expected.mail ?? mail) !== mail) return `the mail in ${name} is "${mail}"`;
  return (expected.mailboxes ?? mailboxes) === mailboxes ? null : `${name} has ${mailboxes} mailboxes`;
}

const backupStates = { running: 'Running', completed: 'Completed', errors: 'Errors' } as const;

/** Checks an online backup. Defaults to the newest one. */
export function checkStoreBackup(
  world: World,
  { evs, number }: { readonly evs: string; readonly number?: number | undefined },
  { state, stateNot, holds = [], without = [] }: Expectation,
): ExpectationCheckResult {
  const backup = findEvsByName(world, evs)?.backups?.findLast((one) => one.number === (number ?? one.number));
  if (backup === undefined)
    return number === undefined ? `${evs} has no backup` : `backup ${number} of ${evs} does not exist`;
  const actual = backupStates[getBackupState(backup)];
  if ((state ?? actual) !== actual || stateNot === actual) return `backup ${backup.number} is ${actual}`;
  const saved = backup.stores.flatMap(({ store, saved: data }) => (data === undefined ? [] : [store]));
  const isSaved = (name: string) => saved.some((store) => sameName(store, name));
  return holds.every(isSaved) && !without.some(isSaved)
    ? null
    : `the backup contains ${saved.join(', ') || 'no store'}`;
}

function programOf(job: Job): string | null {
  if (job.jobKind === 'databaseTool') return getToolProgram(job.payload.tool);
  return job.jobKind === 'repairVolume' || job.jobKind === 'checkVolume' ? 'chkdsk' : null;
}

export function checkRunningProgram(
  world: World,
  { running, on, is = true }: Expectation,
): ExpectationCheckResult {
  const isRunning = rows(world, 'job').some(
    (job) =>
      job.state === 'running' &&
      programOf(job) === running &&
      (on === undefined || sameName(world.entities.node[job.node]?.name ?? '', on)),
  );
  return isRunning === is ? null : `${running} is ${isRunning ? '' : 'not '}running`;
}
