import type { JobId } from '../../core/ids.ts';
import type { ReasonCode } from '../../core/reasons.ts';
import type { Tx } from '../../core/tx.ts';
import { failJob } from '../../windows/failed-jobs.ts';
import type { JobOf } from '../../windows/world.ts';
import { applyDataFileMove, moveDataFile } from './commands/data-files.ts';
import { applyLogMove, moveLogFiles } from './commands/log-files.ts';
import { scheduleCopyStep } from './file-copies.ts';
import { countInRanges, subtractRanges, takeFromRanges } from './ranges.ts';

/**
 * Delivers the files that are complete by now, oldest log first. Returns null, or the reason that the copy cannot
 * continue. It also finishes the job.
 */
export function deliverCopiedFiles(tx: Tx, job: JobOf<'copyFiles'>): ReasonCode | null {
  const { id, startedAt, endsAt, payload } = job;
  const { command, files, transferred } = payload;
  const due = Math.floor((files * (tx.world.now - startedAt)) / (endsAt - startedAt));
  if (command.type === 'moveDataFile') {
    const result = moveDataFile.query(tx.world, command);
    if (!result.ok) return result.reason;
    if (due < files) return null;
    applyDataFileMove(tx, command);
    tx.put('job', id, { ...job, payload: { ...payload, transferred: files } });
    return null;
  }
  const batch = { ...command, logs: takeFromRanges(command.logs, due - files + countInRanges(command.logs)) };
  const result = moveLogFiles.query(tx.world, batch);
  // A backup can delete logs before their turn comes.
  if (!result.ok && result.reason !== 'logs.noneSelected') return result.reason;
  const arrived = result.ok ? applyLogMove(tx, batch, 'debug') : 0;
  const rest = { ...command, logs: subtractRanges(command.logs, batch.logs) };
  tx.put('job', id, { ...job, payload: { command: rest, files, transferred: transferred + arrived } });
  return null;
}

export function advanceFileCopy(tx: Tx, id: JobId): void {
  const job = tx.get('job', id);
  if (job.jobKind !== 'copyFiles') return;
  const problem = deliverCopiedFiles(tx, job);
  if (problem === null) scheduleCopyStep(tx, id);
  else failJob(tx, job, problem);
}
