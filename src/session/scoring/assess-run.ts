import { type Assessment, type FailedTest, listUnsafeActs, medalMargins, type UnsafeAct } from '#domain';
import { countUsersDown, listUndoneObjectiveIds, lostUserMs } from '#domain/selectors';
import { ms } from '#kernel';
import { findLogEntry } from '../recorded-run.ts';
import type { Session } from '../session-types.ts';
import { sumLoss, sumOf } from './allowances.ts';
import { listHandoverWeaknesses } from './handover.ts';
import { getParAdjustment } from './incident-par.ts';
import { listOverdueIncidents } from './overdue-incidents.ts';
import { type OwnAccount, settleOwnAccount } from './own-account.ts';
import { listFailedTests } from './readiness.ts';
import { getReferenceRun, type ReferenceRun } from './reference-run.ts';
import { subtract } from './subtract.ts';

const isBeyondMargin = ({ userMs }: { readonly userMs: number }): boolean =>
  userMs > medalMargins.graceUserMs.gold;

/** Reports the costliest needless outage as an unsafe act if the briefing forbids interruptions. */
function findForbiddenOutage(
  session: Session,
  own: OwnAccount,
  acts: readonly UnsafeAct[],
): readonly UnsafeAct[] {
  const constraint = session.frame().world.goal.constraints.find(({ kind }) => kind === 'noInterruption');
  const outage = own.avoidable.find((one) => !one.isOverrun && isBeyondMargin(one));
  if (constraint === undefined || outage === undefined || acts.some(({ seq }) => seq === outage.seq))
    return [];
  const at = ms(findLogEntry(session, outage.seq)?.at ?? 0);
  return [{ rule: 'constraint', subject: '', constraint, seq: outage.seq, at }];
}

/** Settles the self-inflicted account against whichever valid solution leaves the least of it uncovered. */
function settleMostGenerously(session: Session, reference: ReferenceRun | null): OwnAccount {
  const getExcess = ({ avoidable }: OwnAccount) => sumLoss(avoidable);
  let best = settleOwnAccount(session, reference);
  for (const alternative of session.level.alternatives ?? []) {
    if (getExcess(best) === 0) break;
    const account = settleOwnAccount(session, getReferenceRun(session, alternative));
    if (getExcess(account) < getExcess(best)) best = account;
  }
  return best;
}

export interface Conduct {
  readonly own: OwnAccount;
  readonly unsafeActs: readonly UnsafeAct[];
}

/** Compares the trainee's conduct so far with the reference solution's. */
export function assessConduct(session: Session): Conduct {
  const { world } = session.frame();
  const reference = getReferenceRun(session);
  const own = settleMostGenerously(session, reference);
  // The level asks for any act that its reference solution also performs.
  const acts = subtract(
    listUnsafeActs(world),
    reference?.unsafeActs ?? [],
    (act) => `${act.rule} ${act.subject}`,
  );
  const forbidden = reference === null ? [] : findForbiddenOutage(session, own, acts);
  return { own, unsafeActs: [...acts, ...forbidden].toSorted((a, b) => a.seq - b.seq) };
}

function getIncidentPar(session: Session, reference: ReferenceRun, damagedAt: number): number {
  const planned = sumLoss(reference.ownOutages);
  return (
    reference.lostUserMs -
    planned +
    sumOf([...reference.allowances.values()]) +
    getParAdjustment(session, reference, damagedAt)
  );
}

/** Lists each test that the run failed in a way in which the reference solution does not. */
function listOwnFailedTests(session: Session, reference: ReferenceRun): readonly FailedTest[] {
  const failed = subtract(
    listFailedTests(session.frame().world, (at) => session.worldAt(ms(at))),
    reference.failedTests,
    ({ fault, lateObjective }) => `${fault} ${lateObjective === undefined}`,
  );
  return failed.filter((one) => one === failed.find(({ fault }) => fault === one.fault));
}

/** Returns the assessment that a run has, or would have if it ended now. */
export const getAssessment = (session: Session): Assessment | undefined =>
  session.report().outcome === 'running' ? assessRun(session) : session.report().assessment;

/** Answers the verdict's questions for a finished run by comparing it with the reference solution. */
export function assessRun(session: Session): Assessment {
  const { world } = session.frame();
  const reference = getReferenceRun(session);
  const { own, unsafeActs } = assessConduct(session);
  const { testsUserMs, avoidable, ...account } = own;
  const damage = [...unsafeActs, ...avoidable.filter(isBeyondMargin)].map(
    ({ seq }) => findLogEntry(session, seq)?.at ?? 0,
  );
  const usersDown = countUsersDown(world);
  // A command that was unsafe is reported once, as an unsafe act. An outage does not describe what it left behind.
  const weaknesses = listHandoverWeaknesses(session).filter(
    ({ seq }) => !unsafeActs.some((act) => act.seq === seq && act.constraint?.kind !== 'noInterruption'),
  );
  const overdue =
    reference === null ? [] : listOverdueIncidents(world, reference, session.base?.criteria?.margins);
  const failedTests = reference === null ? [] : listOwnFailedTests(session, reference);
  const lateObjectives = world.goal.objectives.flatMap(({ id, metAt, dueMs = Infinity }) =>
    metAt !== null && metAt > dueMs ? id : [],
  );
  return {
    usersDown: usersDown > (reference?.usersDown ?? 0) ? usersDown : 0,
    downtime: reference && {
      incident: {
        userMs: lostUserMs(world) - own.userMs,
        parUserMs: getIncidentPar(session, reference, Math.min(...damage)),
      },
      own: account,
      testsUserMs,
      avoidable,
      ...(overdue.length > 0 && { overdue }),
    },
    unsafeActs,
    undoneObjectives: listUndoneObjectiveIds(world).filter((id) => !reference?.undoneObjectives.includes(id)),
    ...(lateObjectives.length > 0 && { lateObjectives }),
    ...(failedTests.length > 0 && { failedTests }),
    ...(weaknesses.length === 0 ? {} : { weaknesses }),
  };
}
