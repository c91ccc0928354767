import {
  getBestAnswer,
  hasRequest,
  type IncidentStatus,
  type Proposal,
  type ProposalAnswer,
  proposalSpecs,
  type World,
} from '#domain';
import { hasOutage } from '../pace/automatic-pace.ts';

/** The decisions of a simulated administrator. */
export interface Operator {
  answers(proposal: Proposal): ProposalAnswer;
  /** Whether the operator applies the incident's stored fix. */
  repairs(incident: IncidentStatus, world: World): boolean;
  /** Present if the operator orders each part only after it has failed. */
  readonly buysNoSpares?: true;
  /** Present if the operator makes each change on the Friday before its last maintenance window. */
  readonly ignoresWindows?: true;
}

function chooseAnswer(proposal: Proposal): ProposalAnswer {
  if (hasRequest(proposal)) return getBestAnswer(proposal);
  return proposalSpecs[proposal.id].isGood ? 'now' : 'never';
}

/** Answers each proposal from what its request shows, and repairs everything. */
export const scriptedOperator: Operator = {
  answers: chooseAnswer,
  repairs: () => true,
};

/** The scripted operator, each time with one bad habit. */
export const carelessOperators = {
  'wrong-answers': {
    ...scriptedOperator,
    answers: (proposal) => (chooseAnswer(proposal) === 'never' ? 'now' : 'never'),
  },
  'always-approves': { ...scriptedOperator, answers: () => 'now' },
  'always-defers': { ...scriptedOperator, answers: () => 'window' },
  'always-refuses': { ...scriptedOperator, answers: () => 'never' },
  'no-spares': { ...scriptedOperator, buysNoSpares: true },
  'ignores-alerts': {
    ...scriptedOperator,
    repairs: ({ outageAt }, world) => outageAt !== null || hasOutage(world),
  },
  'no-windows': { ...scriptedOperator, ignoresWindows: true },
} as const satisfies Record<string, Operator>;
