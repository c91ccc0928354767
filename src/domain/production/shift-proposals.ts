import type { QueuedEvent } from '#kernel';
import { assertDefined } from '../core/checks.ts';
import type { QueuedEventHandler } from '../core/subject.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { applyInjectedFault } from '../run/commands/inject-fault.ts';
import { findAffectedObjectName } from '../run/faults/fault-specs.ts';
import { listFaultCauseKinds, listFaultComponents } from '../run/incident/fault-causes.ts';
import type { IncidentCause } from '../run/incident/incident.ts';
import { updateIncident } from '../run/incident/incident-state.ts';
import type { ProposalId } from '../run/incident/proposal.ts';
import { proposalSpecs } from './event-pool.ts';
import { listPossibleFaults } from './incidents.ts';
import { addProposal, concludeProposal } from './proposals.ts';
import { MAX_ROLL, selectEvenly } from './weighted-choice.ts';

/** The proposals whose faults interrupt no one when they occur, and can be repaired even if a node is down. */
export const shiftProposalIds = [
  'protectObjects',
  'resetPassword',
  'dynamicWins',
  'startOldServer',
  'dismountPublicStore',
] as const satisfies readonly ProposalId[];

export type ShiftProposalId = (typeof shiftProposalIds)[number];

/** Identifies the problem that follows from a proposal, as a cause of the shift and in the ledger. */
export const PROPOSAL_FAULT = 'fault:shift.proposal';

/** A proposal must not be mistaken for the cause of one of the level's own faults. */
function suitsShift(world: World, id: ProposalId): boolean {
  const { fault } = proposalSpecs[id];
  return (
    listPossibleFaults(world, fault).length > 0 &&
    rows(world, 'fault').every(({ faultKind }) => faultKind !== fault)
  );
}

/** Draws the proposal at the start, so that it depends only on the seed. It comes in the shift's second quarter. */
function drawProposal(tx: Tx): void {
  const candidates = shiftProposalIds.filter((id) => suitsShift(tx.world, id));
  const id = selectEvenly(candidates, tx.draw('shift:proposal', [0, MAX_ROLL]));
  const quarterMs = Math.floor(tx.world.goal.deadlineMs / 4);
  if (id !== undefined)
    tx.schedule('shift', { type: 'PROPOSE', id }, tx.draw('shift:proposal', [quarterMs, 2 * quarterMs]));
}

/**
 * The change is due when the shift ends. Combined with the level's last failure, its fault could leave no time for
 * a repair, whereas the wrap-up leaves an hour.
 */
function propose(tx: Tx, event: QueuedEvent): void {
  const id = event.id as ProposalId;
  addProposal(tx, id);
  tx.emit('shift.proposed', id, { proposal: id });
  tx.schedule('shift', { type: 'PROPOSAL_DUE', id }, tx.world.goal.deadlineMs - tx.world.now);
}

function closeProposal(tx: Tx, event: QueuedEvent): void {
  if (concludeProposal(tx, event.id as ProposalId))
    tx.scheduleInjection('shift', { ...event, type: 'PROPOSAL_FAULT' }, 0, {
      kind: 'fault',
      fault: PROPOSAL_FAULT,
    });
}

/** The fault becomes a required cause, so it rules out gold unless the trainee repairs it. */
function beginProposalFault(tx: Tx, event: QueuedEvent): void {
  const { world } = tx;
  const id = event.id as ProposalId;
  const [failure] = listPossibleFaults(world, proposalSpecs[id].fault);
  if (failure === undefined) return;
  const { fault: faultKind, target } = failure;
  const hit = findAffectedObjectName(world, faultKind, target) ?? '';
  const cause: IncidentCause = {
    id: PROPOSAL_FAULT,
    role: 'contributing',
    kind: assertDefined(listFaultCauseKinds(faultKind, hit)[0]),
    components: listFaultComponents(world, faultKind, target.kind, hit),
    fixed: [{ kind: 'initialFaultRepaired', faultKind, target: hit }],
    isRequired: true,
    occurredAt: world.now,
    hit,
    fixedAt: null,
    lapse: null,
  };
  applyInjectedFault(tx, { type: 'INJECT', fault: PROPOSAL_FAULT, faultKind, hit, target });
  updateIncident(tx, ({ causes }) => ({ causes: [...causes, cause] }));
  tx.emit('shift.problemReported', id, { proposal: id }, 'warning');
}

const handlers: Readonly<Record<string, QueuedEventHandler>> = {
  BEGIN: drawProposal,
  PROPOSE: propose,
  PROPOSAL_DUE: closeProposal,
  PROPOSAL_FAULT: beginProposalFault,
};

export const handleShiftEvent: QueuedEventHandler = (tx, event) =>
  assertDefined(handlers[event.type])(tx, event);
