import { assertDefined } from '../core/checks.ts';
import type { FaultId } from '../core/ids.ts';
import type { QueuedEventHandler, Subject } from '../core/subject.ts';
import { beginClosing, continueClosing } from './closing.ts';
import { askColleague } from './commands/ask-colleague.ts';
import { callTechnician, endTechnicianVisit, finishTechnicianVisit } from './commands/call-technician.ts';
import { healFault } from './commands/heal-fault.ts';
import { applyInjectedFault, injectFault } from './commands/inject-fault.ts';
import { deliverPart, orderPart } from './commands/order-part.ts';
import { settleComplaints } from './complaints.ts';
import { settleConduct, settleForbiddenStates } from './conduct/record-unsafe-acts.ts';
import { announceFault } from './faults/fault-warnings.ts';
import { settleRemovedParts, toggleFlappingFault } from './faults/flapping.ts';
import { settleInjectedFaults } from './faults/injected-faults.ts';
import { settleHandover } from './handover/track-weaknesses.ts';
import { incidentCommands } from './incident/incident-commands.ts';
import { settleCauses } from './incident/incident-state.ts';
import { confirmRedundancy } from './risk-events.ts';
import {
  endShift,
  handleDeadline,
  markFaultTakenEffect,
  settleGoal,
  triggerPlannedFault,
} from './settle-goal.ts';
import { settleLedger } from './settle-ledger.ts';

const onFault: Readonly<Record<string, QueuedEventHandler>> = {
  STRIKE: (tx, event) => triggerPlannedFault(tx, event.fault as FaultId),
  WARN: (tx, event) => announceFault(tx, event.fault as FaultId),
  FELT: (tx, event) => markFaultTakenEffect(tx, event.fault as FaultId),
  TURN: toggleFlappingFault,
  INJECT: applyInjectedFault,
  VISIT: finishTechnicianVisit,
};

/** The affected object has been removed, and its fault with it. */
const onOrphanedFault: Readonly<Record<string, QueuedEventHandler>> = {
  FELT: (tx, event) => markFaultTakenEffect(tx, event.fault as FaultId),
  TURN: (tx, event) => tx.patch('fault', event.fault as FaultId, { state: 'healed' }),
  VISIT: endTechnicianVisit,
};

const onGoal: Readonly<Record<string, QueuedEventHandler>> = {
  DEADLINE: handleDeadline,
  SHIFT_OVER: endShift,
  CHECK_CAUSES: settleCauses,
  WRAP_UP_OVER: beginClosing,
  CONTINUE_CLOSING: continueClosing,
  PROGRESS_REGAINED: settleLedger,
};

/** Fault injection, the impact on users, and the objectives. */
export const runSubject = {
  commands: {
    injectFault,
    healFault,
    askColleague,
    callTechnician,
    orderPart,
    ...incidentCommands,
  },
  handlers: {
    faults: (tx, event) => assertDefined(onFault[event.type])(tx, event),
    goal: (tx, event) => assertDefined(onGoal[event.type])(tx, event),
    reconnect: settleLedger,
    deliveries: deliverPart,
    risk: confirmRedundancy,
  },
  orphanHandlers: { faults: (tx, event) => onOrphanedFault[event.type]?.(tx, event) },
  settle: [
    settleRemovedParts,
    settleComplaints,
    settleConduct,
    settleForbiddenStates,
    settleLedger,
    settleInjectedFaults,
    settleHandover,
    settleGoal,
  ],
} satisfies Subject;
