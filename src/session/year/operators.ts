import { type IncidentStatus, type ProposalId, proposalSpecs, type World } from '#domain';
import { hasOutage } from '../pace/automatic-pace.ts';

/** The decisions of a simulated administrator. */
export interface Operator {
  approves(proposal: ProposalId): boolean;
  /** Whether the operator applies the incident's stored fix. */
  repairs(incident: IncidentStatus, world: World): boolean;
  /** Present if the operator orders each part only after it has failed. */
  readonly buysNoSpares?: true;
  /** Present if the operator makes each change on the Friday before its last maintenance window. */
  readonly ignoresWindows?: true;
}

/** Approves only the good proposals, and repairs everything. */
export const scriptedOperator: Operator = {
  approves: (proposal) => proposalSpecs[proposal].isGood,
  repairs: () => true,
};

/** The scripted operator, each time with one bad habit. */
export const carelessOperators = {
  'wrong-answers': { ...scriptedOperator, approves: (proposal) => !proposalSpecs[proposal].isGood },
  'no-spares': { ...scriptedOperator, buysNoSpares: true },
  'ignores-alerts': {
    ...scriptedOperator,
    repairs: ({ outageAt }, world) => outageAt !== null || hasOutage(world),
  },
  'no-windows': { ...scriptedOperator, ignoresWindows: true },
} as const satisfies Record<string, Operator>;
