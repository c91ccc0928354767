import { z } from 'zod/mini';
import { hours, type QueuedEvent } from '#kernel';
import { rejectIf, runChecks } from '../core/checks.ts';
import type { CommandSpec } from '../core/command-spec.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { updateShift } from '../run/incident/incident-state.ts';
import type { Proposal, ProposalId } from '../run/incident/proposal.ts';
import { answerRequest } from './change-requests.ts';
import { proposalSpecs } from './event-pool.ts';
import { beginIncident, listPossibleFaults } from './incidents.ts';
import { findRequest, hasRequest, type ProposalAnswer } from './request-state.ts';
import { selectEvenly } from './weighted-choice.ts';
import { isPlannedYear, updateYear, withItemChanged } from './year-state.ts';

/** The time that a colleague waits for an answer, and after which they make an approved change. */
export const PROPOSAL_MS = hours(24);
/** The time until the fault occurs that a good change would have prevented [SIM]. */
const NEGLECT_MS = hours(14 * 24);

/** Lists the proposals of the run, oldest first. */
export const listProposals = ({ year, goal }: World): readonly Proposal[] =>
  (year ?? goal.incident?.shift)?.proposals ?? [];

function setProposals(tx: Tx, proposals: readonly Proposal[]): void {
  if (tx.world.year === undefined) updateShift(tx, { proposals });
  else updateYear(tx, () => ({ proposals }));
}

const setState = (tx: Tx, id: string, state: Proposal['state']): void =>
  setProposals(tx, withItemChanged(listProposals(tx.world), id, { state }));

const isOpen = (world: World, id: string): boolean =>
  listProposals(world).some((one) => one.id === id && one.state === 'open');

export const addProposal = (tx: Tx, id: ProposalId): void =>
  setProposals(tx, [...listProposals(tx.world), { id, at: tx.world.now, state: 'open' }]);

/** Ends the wait for an answer. Returns whether the proposal's fault follows. */
export function concludeProposal(tx: Tx, id: ProposalId): boolean {
  if (isOpen(tx.world, id)) setState(tx, id, 'expired');
  const isApproved = listProposals(tx.world).some((one) => one.id === id && one.state === 'approved');
  return proposalSpecs[id].isGood !== isApproved;
}

interface AnswerProposal {
  readonly type: 'answerProposal';
  readonly proposal: string;
  readonly approve: boolean;
  /** Defers an approved change request to the next maintenance window. */
  readonly inWindow?: true | undefined;
}

/** Only a change request can wait for a window. Any other proposal is approved instead. */
export const toAnswerCommand = (proposal: Proposal, answer: ProposalAnswer): AnswerProposal => ({
  type: 'answerProposal',
  proposal: proposal.id,
  approve: answer !== 'never',
  ...(answer === 'window' && hasRequest(proposal) && { inWindow: true }),
});

export const answerProposal: CommandSpec<AnswerProposal> = {
  type: 'answerProposal',
  schema: () =>
    z.strictObject({
      proposal: z.string().check(z.minLength(1), z.maxLength(100)),
      approve: z.boolean(),
      inWindow: z.optional(z.literal(true)),
    }),
  place: 'Sidebar ▸ Approve or Refuse',
  query: (world, { proposal, approve, inWindow }) =>
    runChecks([
      () => rejectIf(!isOpen(world, proposal), 'colleague.proposalClosed'),
      () =>
        rejectIf(
          inWindow === true && (!approve || findRequest(world, proposal) === undefined),
          'year.notDeferrable',
        ),
    ]),
  execute(tx, { proposal, approve, inWindow }) {
    const requested = findRequest(tx.world, proposal);
    if (requested === undefined) setState(tx, proposal, approve ? 'approved' : 'refused');
    else answerRequest(tx, requested, inWindow ? 'window' : approve ? 'now' : 'never');
  },
};

/** In a year from an earlier release, a colleague proposes a change if it applies to the system. */
export function propose(tx: Tx, id: ProposalId, roll: number): void {
  if (listPossibleFaults(tx.world, proposalSpecs[id].fault).length === 0) return;
  addProposal(tx, id);
  tx.emit('year.proposed', id, { proposal: id });
  tx.schedule('year', { type: 'PROPOSAL_DUE', id, roll }, PROPOSAL_MS);
}

export function closeProposal(tx: Tx, event: QueuedEvent): void {
  const id = event.id as ProposalId;
  if (concludeProposal(tx, id))
    tx.schedule('year', { ...event, type: 'PROPOSAL_FAULT' }, proposalSpecs[id].isGood ? NEGLECT_MS : 0);
}

export function beginProposalFault(tx: Tx, event: QueuedEvent): void {
  const proposal = event.id as ProposalId;
  const { fault, isGood } = proposalSpecs[proposal];
  const possible = listPossibleFaults(tx.world, fault);
  // A good change guards against something company-wide. A year without a plan keeps its single target.
  const strikesAll = isGood && isPlannedYear(tx.world);
  for (const failure of strikesAll ? possible : [selectEvenly(possible, Number(event.roll))])
    beginIncident(tx, failure, { source: 'proposal', proposal });
}
