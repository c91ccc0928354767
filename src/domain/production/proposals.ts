import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../core/checks.ts';
import type { CommandSpec } from '../core/command-spec.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { updateShift } from '../run/incident/incident-state.ts';
import type { Proposal, ProposalId } from '../run/incident/proposal.ts';
import { answerRequest } from './change-requests.ts';
import { proposalSpecs } from './event-pool.ts';
import { findRequest, hasRequest, type ProposalAnswer } from './request-state.ts';
import { updateYear, withItemChanged } from './year-state.ts';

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
