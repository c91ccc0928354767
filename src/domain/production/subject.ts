import { assertDefined } from '../core/checks.ts';
import type { QueuedEventHandler, Subject } from '../core/subject.ts';
import type { Tx } from '../core/tx.ts';
import { enforceNotice, expireRequest, restartAfterNotice, reviseRequest } from './change-requests.ts';
import { completeChange, enforceChange, remindOfChange, settleChange } from './changes.ts';
import { yearCommands } from './commands.ts';
import { settleFirmwareUpdate } from './firmware-update.ts';
import { endOutsideFailure, failWornDrive } from './incidents.ts';
import { beginEvent } from './quarter-events.ts';
import { cancelContract, closeReview, turnQuarter, watchOutages } from './quarters.ts';
import { announceRepairTicket } from './repair-tickets.ts';
import { beginWork, endWork, reportFailedWork, settleRequests } from './request-work.ts';
import { stopRestartLoop, watchRestartLoops } from './restart-loops.ts';
import { handleShiftEvent } from './shift-proposals.ts';
import { settleFees } from './spending.ts';
import { beginThreat } from './threats.ts';

const onYear: Readonly<Record<string, QueuedEventHandler>> = {
  REVIEW_OVER: closeReview,
  QUARTER_OVER: turnQuarter,
  CONTRACT_ENDS: cancelContract,
  EVENT: beginEvent,
  THREAT: beginThreat,
  FINALE_AHEAD: (tx, { weight }) => tx.emit('year.finaleAhead', 'year', { weight: Number(weight) }),
  FINALE: (tx, { weight }) => tx.emit('year.finaleBegan', 'year', { weight: Number(weight) }),
  FIRMWARE_UPDATED: completeChange,
  FAULT_ENDS: endOutsideFailure,
  INSPECTION: announceRepairTicket,
  DRIVE_FAILS: failWornDrive,
  REQUEST_EXPIRES: expireRequest,
  REQUEST_REVISED: reviseRequest,
  REQUEST_DUE: enforceNotice,
  NOTICE_RESTARTS: restartAfterNotice,
  WORK_BEGINS: beginWork,
  WORK_ENDS: endWork,
  WORK_FAILED: reportFailedWork,
  LAST_WINDOW: remindOfChange,
  CHANGE_DUE: enforceChange,
  RESTART_LOOP: stopRestartLoop,
};

function settleYear(tx: Tx): void {
  if (tx.world.year === undefined) return;
  settleFees(tx);
  settleChange(tx);
  settleRequests(tx);
  settleFirmwareUpdate(tx);
  watchOutages(tx);
  watchRestartLoops(tx);
}

/** A year in production: its quarters, events and money. */
export const productionSubject = {
  commands: yearCommands,
  handlers: { year: (tx, event) => assertDefined(onYear[event.type])(tx, event), shift: handleShiftEvent },
  settle: [settleYear],
} satisfies Subject;
