import { enqueue, hours, ms, type QueueItem } from '#kernel';
import type { World } from '../../core/world.ts';
import { proposalSpecs } from '../../production/event-pool.ts';
import type { Proposal, ProposalId } from '../../run/incident/proposal.ts';

/** The time after which the fault occurred that a good proposal would have prevented. */
const NEGLECT_MS = hours(14 * 24);
const TEST_MINUTES = 2;

const isProposalTimer = ({ to, event }: QueueItem): boolean =>
  to === 'year' && event.type.startsWith('PROPOSAL_');

/** Returns the request that has the same right answer, and the timers that take the place of the proposal's. */
function toRequest(proposal: Proposal, timer: QueueItem) {
  const { id } = proposal;
  const { isGood } = proposalSpecs[id];
  const dueAt = ms(timer.at + NEGLECT_MS);
  const request = { dueAt, isNeeded: isGood, isSafe: isGood, testMinutes: TEST_MINUTES, commands: [] };
  const expiry = { ...timer, event: { type: 'REQUEST_EXPIRES', id }, timerId: `answer:${id}` };
  const deadline = { ...timer, at: dueAt, event: { type: 'REQUEST_DUE', id } };
  return { proposal: { ...proposal, request }, timers: isGood ? [expiry, deadline] : [expiry] };
}

/** Returns the timer of the fault that an answer has already made certain, if there is one. */
function toConsequence({ id, state }: Proposal, timer: QueueItem): readonly QueueItem[] {
  const { isGood, fault } = proposalSpecs[id];
  if (isGood === (state === 'approved')) return [];
  const delayMs = isGood && timer.event.type === 'PROPOSAL_DUE' ? NEGLECT_MS : 0;
  const event = { type: 'EVENT', source: 'software', faultKind: fault, roll: timer.event['roll'] };
  return [{ ...timer, at: ms(timer.at + delayMs), event }];
}

/** Converts a year's open proposals to change requests. An answered one keeps its consequence. */
export function migrateProposals(world: World): World {
  if (world.year === undefined) return world;
  const proposals = new Map<ProposalId, Proposal>();
  const timers = world.queue.filter(isProposalTimer).flatMap((timer) => {
    const found = world.year?.proposals.findLast(({ id }) => id === timer.event['id']);
    if (found?.state !== 'open') return found === undefined ? [] : toConsequence(found, timer);
    const { proposal, timers } = toRequest(found, timer);
    proposals.set(found.id, proposal);
    return timers;
  });
  return {
    ...world,
    year: { ...world.year, proposals: world.year.proposals.map((one) => proposals.get(one.id) ?? one) },
    queue: timers.reduce(
      enqueue,
      world.queue.filter((item) => !isProposalTimer(item)),
    ),
  };
}
