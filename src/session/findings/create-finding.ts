import type { Command, YearLapse } from '#domain';
import type { Problem } from '../repairs/problems.ts';
import type { Finding, FindingDetail } from './finding-types.ts';

function getProblemId(problem: Problem): string {
  if (problem.kind === 'weakness') return `weakness.${problem.weakness}`;
  if (problem.kind === 'conflict') return `conflict.${problem.conflict}`;
  return problem.kind === 'fault' ? `fault.${problem.faultKind}` : `damage.${problem.damage}`;
}

function getLapseId(lapse: YearLapse): string {
  if (lapse.kind === 'unsafeAct') return `unsafe.${lapse.act.rule}`;
  return lapse.kind === 'weakness' ? `weakness.${lapse.weakness.weakness}` : `year.${lapse.kind}`;
}

function getId(detail: FindingDetail, action: Command | null): string {
  switch (detail.kind) {
    case 'mailLoss':
      return `mailLoss.${detail.cause ?? 'unrecovered'}`;
    case 'unsafeAct':
      return `unsafe.${detail.act.constraint?.kind ?? detail.act.rule}`;
    case 'weakness':
    case 'exposure':
      return `weakness.${detail.weakness.weakness}`;
    case 'unfixedCause':
      return `cause.${detail.cause}`;
    case 'undoneObjective':
      return `undone.${detail.objective}`;
    case 'missingPart':
      return `missing.${detail.part.code}`;
    case 'openProblem':
      return getProblemId(detail.problem);
    case 'deadEnd':
      return `deadEnd.${action?.type}`;
    case 'omittedStep':
    case 'slowRecovery':
    case 'lateStep':
      return `step.${detail.step.type}`;
    case 'ownOutage':
      return `${detail.isOverrun ? 'overrun' : 'outage'}.${action?.type}`;
    case 'costlyAction':
      return `outage.${action?.type}`;
    case 'yearLapse':
      return getLapseId(detail.lapse);
    case 'yearOutage': {
      const { outage } = detail;
      return outage.kind === 'incident' ? `fault.${outage.incident.faultKind}` : `year.${outage.kind}`;
    }
    case 'overdueIncident':
      return 'waiting';
    case 'missedDeadline':
    case 'failedTest':
    case 'repairOrder':
    case 'lateRepair':
    case 'waiting':
    case 'wrongDiagnosis':
      return detail.kind;
  }
}

/** `moment` is a log entry, a time, or nothing for something that was left undone. */
export function createFinding(
  detail: FindingDetail,
  moment?: { readonly at: number; readonly command?: Command },
): Finding {
  const action = moment?.command ?? null;
  return { ...detail, id: getId(detail, action), at: moment?.at ?? null, action };
}
