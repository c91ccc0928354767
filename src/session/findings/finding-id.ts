import type { Command } from '#domain';
import type { Fact, Subject } from './finding-types.ts';

function getFactId(fact: Fact): string {
  switch (fact.kind) {
    case 'weakness':
      return fact.deviation ? `missing.${fact.deviation.code}` : `weakness.${fact.weakness}`;
    case 'wiring':
      return `wiring.${fact.cables}`;
    case 'conflict':
      return `conflict.${fact.conflict}`;
    case 'fault':
      return `fault.${fact.faultKind}`;
    case 'damage':
      return `damage.${fact.damage}`;
    case 'cause':
      return `cause.${fact.cause}`;
    default:
      return fact.kind === 'objective' ? `undone.${fact.objective}` : fact.kind;
  }
}

/** Returns the ID that is the same for every trainee who makes this mistake in a level (F4). */
export function getFindingId(subject: Subject, action?: Command): string {
  switch (subject.kind) {
    case 'fact':
      // An action has the same ID whether or not the trainee ended its outage.
      return action &&
        'damage' in subject.fact &&
        /^(groupStopped|storeDismounted)$/.test(subject.fact.damage)
        ? `outage.${action.type}`
        : getFactId(subject.fact);
    case 'step':
      return `step.${subject.task.command.type}`;
    case 'objective':
      return `objective.${subject.objective}`;
    case 'mailLoss':
      return `mailLoss.${subject.cause ?? 'unrecovered'}`;
    case 'unsafeAct':
      return `unsafe.${subject.act.constraint?.kind ?? subject.act.rule}`;
    case 'deadEnd':
      return `deadEnd.${action?.type}`;
    case 'outage':
      return `${subject.how === 'overrun' ? 'overrun' : 'outage'}.${action?.type}`;
    case 'yearLapse': {
      const { lapse } = subject;
      if (lapse.kind === 'unsafeAct') return `unsafe.${lapse.act.rule}`;
      return lapse.kind === 'weakness' ? `weakness.${lapse.weakness.weakness}` : `year.${lapse.kind}`;
    }
    case 'yearOutage':
      return subject.outage.kind === 'incident'
        ? `fault.${subject.outage.incident.faultKind}`
        : `year.${subject.outage.kind}`;
    default:
      return subject.kind;
  }
}
