import { minutes } from '#kernel';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import type { ChangeRequest, Proposal } from '../run/incident/proposal.ts';
import { findMaintenanceWindow } from './calendar.ts';
import type { YearIncident } from './world.ts';
import { updateYear } from './year-state.ts';

export type RequestedProposal = Proposal & { readonly request: ChangeRequest };

export type ProposalAnswer = 'now' | 'window' | 'never';

/** Why a request deserves its best answer. */
export type RequestAssessment = 'needless' | 'unsafe' | 'urgent' | 'routine';

/** The time that Tom needs to revise a plan. */
const REVISION_MS = minutes(60);

export const hasRequest = (proposal: Proposal): proposal is RequestedProposal =>
  proposal.request !== undefined;

/** Returns the latest version of a year's change request. */
export const findRequest = ({ year }: World, id: unknown): RequestedProposal | undefined =>
  year?.proposals.filter(hasRequest).findLast((one) => one.id === id);

/** Returns the request whose plan caused an incident, or else the one that could have prevented it. */
export const findRequestOfIncident = (world: World, { id, proposal }: YearIncident) =>
  world.year?.proposals.filter(hasRequest).find(({ request }) => request.incident === id) ??
  findRequest(world, proposal);

export function updateRequest(
  tx: Tx,
  proposal: RequestedProposal,
  fields: Partial<ChangeRequest>,
  state = proposal.state,
): void {
  const updated = { ...proposal, state, request: { ...proposal.request, ...fields } };
  updateYear(tx, ({ proposals }) => ({
    proposals: proposals.map((one) => (one.id === proposal.id && one.at === proposal.at ? updated : one)),
  }));
}

/** Whether Tom returns with a safe plan if this one is not carried out. He drops a needless change. */
export const isRevisable = ({ now }: World, { isNeeded, dueAt }: ChangeRequest): boolean =>
  isNeeded && now + REVISION_MS < dueAt;

export function scheduleRevision(tx: Tx, { id, request }: RequestedProposal): void {
  if (isRevisable(tx.world, request)) tx.schedule('year', { type: 'REQUEST_REVISED', id }, REVISION_MS);
}

/** Explains the best answer. It follows from the notice, the plan and the dates that the request shows. */
export function assessRequest({ at, request }: RequestedProposal): RequestAssessment {
  if (!request.isNeeded) return 'needless';
  if (!request.isSafe) return 'unsafe';
  return findMaintenanceWindow(at).from < request.dueAt ? 'routine' : 'urgent';
}

const bestAnswers = { needless: 'never', unsafe: 'never', urgent: 'now', routine: 'window' } as const;

export const getBestAnswer = (proposal: RequestedProposal): ProposalAnswer =>
  bestAnswers[assessRequest(proposal)];

const givenAnswers: Partial<Record<Proposal['state'], ProposalAnswer>> = {
  approved: 'now',
  deferred: 'window',
};

/** Whether the trainee gave the best answer. Leaving a request unanswered counts as refusing it. */
export const isAnsweredWell = (proposal: RequestedProposal): boolean =>
  getBestAnswer(proposal) === (givenAnswers[proposal.state] ?? 'never');
