import { hours, type QueuedEvent } from '#kernel';
import type { Tx } from '../core/tx.ts';
import { type ProposalId, proposalSpecs } from './event-pool.ts';
import { beginIncident, listPossibleFaults } from './incidents.ts';
import { selectEvenly } from './weighted-choice.ts';
import { getYear, updateYear, withItemChanged } from './year-state.ts';

/** The time that a colleague waits for an answer, and after which they make an approved change. */
export const PROPOSAL_MS = hours(24);
/** The time until the fault occurs that a good change would have prevented [SIM]. */
const NEGLECT_MS = hours(14 * 24);

/** A colleague proposes a change, unless it does not apply to the system. */
export function propose(tx: Tx, id: ProposalId, roll: number): void {
  if (listPossibleFaults(tx.world, proposalSpecs[id].fault).length === 0) return;
  updateYear(tx, ({ proposals }) => ({ proposals: [...proposals, { id, at: tx.world.now, state: 'open' }] }));
  tx.emit('year.proposed', id, { proposal: id });
  tx.schedule('year', { type: 'PROPOSAL_DUE', id, roll }, PROPOSAL_MS);
}

export function closeProposal(tx: Tx, event: QueuedEvent): void {
  const id = event.id as ProposalId;
  const state = getYear(tx.world).proposals.find((one) => one.id === id)?.state;
  if (state === 'open')
    updateYear(tx, ({ proposals }) => ({ proposals: withItemChanged(proposals, id, { state: 'expired' }) }));
  const { isGood } = proposalSpecs[id];
  if (isGood !== (state === 'approved'))
    tx.schedule('year', { ...event, type: 'PROPOSAL_FAULT' }, isGood ? NEGLECT_MS : 0);
}

export function beginProposalFault(tx: Tx, event: QueuedEvent): void {
  const proposal = event.id as ProposalId;
  const failure = selectEvenly(
    listPossibleFaults(tx.world, proposalSpecs[proposal].fault),
    Number(event.roll),
  );
  beginIncident(tx, failure, { source: 'proposal', proposal });
}
