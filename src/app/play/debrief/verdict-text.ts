import { countAllEmptyMailboxes } from '#cluster-view';
import {
  describeCommand,
  describeDomainEvent,
  describeSafePractice,
  describeUnsafeAct,
  describeWeakness,
  describeWeaknessFix,
} from '#content';
import {
  getMedalLimits,
  type Medal,
  type MedalLimits,
  medalMargins,
  type ScoreReport,
  type World,
} from '#domain';
import { countScoredUsers, listUnfixedCauses } from '#domain/selectors';
import { formatNumber, t, translate } from '#i18n';
import type { CounterfactualList, Mistake, Session } from '#session';
import { explainsExcessDowntime, findLateRepair, findLogEntry, listMailLossCauses, sumLoss } from '#session';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';
import { formatSimulatedClock } from '../room/clock-text.ts';

/** A finished run, with the names of its objectives and unfixed causes in the trainee's language. */
export interface JudgedRun {
  readonly session: Session;
  readonly world: World;
  readonly report: ScoreReport;
  readonly titleOf: (objective: string) => string;
  readonly unfixedCauses: readonly { readonly name: string; readonly wasFixed: boolean }[];
}

/** The answer to one of the verdict's four questions. */
export interface VerdictAnswer {
  readonly question: keyof MedalLimits;
  /** The best medal that this answer allows. */
  readonly limit: Medal;
  readonly title: string;
  readonly detail: string;
}

/** The one thing to do better. `at` is the time of the action that it refers to, if there is one. */
export interface Advice {
  readonly text: string;
  readonly at?: number;
}

export const formatUserMinutes = (userMs: number): string => formatNumber(userMs / USER_MS_PER_MINUTE, 0);

const findUnmetObjective = ({ objectives }: ScoreReport) =>
  objectives.find(({ metAtMs }) => metAtMs === null);

/** Lists the avoidable outages if together they exceed the margin for gold. */
function listAvoidableOutages({ assessment }: ScoreReport) {
  const avoidable = assessment?.downtime?.avoidable ?? [];
  return sumLoss(avoidable) > medalMargins.graceUserMs.gold ? avoidable : [];
}

type Text = Pick<VerdictAnswer, 'title' | 'detail'>;

function describeService({ report, world }: JudgedRun): Text {
  const count = report.assessment?.usersDown ?? 0;
  if (count > 0)
    return {
      title: t('debrief:verdict.service.down'),
      detail: t('debrief:verdict.service.usersDown', { count }),
    };
  if (!report.served)
    return { title: t('debrief:verdict.service.none'), detail: t('debrief:verdict.service.notServed') };
  const users = formatNumber(countScoredUsers(world));
  const outages = Object.values(world.ledger.open);
  if (outages.length === 0)
    return {
      title: t('debrief:verdict.service.working'),
      detail: t('debrief:verdict.service.allServed', { users }),
    };
  const empty = countAllEmptyMailboxes(world);
  const key = empty === 0 ? 'remainder' : empty < countScoredUsers(world) ? 'emptyMailboxes' : 'allEmpty';
  return { title: t('debrief:verdict.service.impaired'), detail: t(`debrief:verdict.service.${key}`) };
}

function describeDowntime({ report }: JudgedRun, limit: Medal): Text {
  const { floorUserMs, lostUserMs } = report;
  if (floorUserMs === null)
    return { title: t('debrief:verdict.downtime.unknown'), detail: t('debrief:medal.noFloor') };
  const over = formatUserMinutes(lostUserMs - floorUserMs);
  if (limit === 'gold') {
    const key = lostUserMs <= floorUserMs ? 'withinPar' : 'withinMargin';
    return { title: t('debrief:verdict.downtime.reasonable'), detail: t(`debrief:verdict.downtime.${key}`) };
  }
  const count = listAvoidableOutages(report).length;
  return count > 0
    ? {
        title: t('debrief:verdict.downtime.avoidable'),
        detail: t('debrief:verdict.downtime.ownOutages', { count }),
      }
    : {
        title: t('debrief:verdict.downtime.excessive'),
        detail: t('debrief:verdict.downtime.overPar', { over }),
      };
}

function describeSafety({ report }: JudgedRun): Text {
  const acts = report.assessment?.unsafeActs ?? [];
  const first = acts[0] && describeUnsafeAct(acts[0], translate);
  if (report.dataLoss)
    return {
      title: t('debrief:verdict.safety.mailLost'),
      detail: first ?? t('debrief:verdict.safety.mailMissing'),
    };
  return first === undefined
    ? { title: t('debrief:verdict.safety.safe'), detail: t('debrief:verdict.safety.noActs') }
    : { title: t('debrief:verdict.safety.unsafe', { count: acts.length }), detail: first };
}

/** Names the first thing that is missing, or returns null if the job is finished. */
function findOmission({ report, world, titleOf, unfixedCauses }: JudgedRun) {
  const unmet = findUnmetObjective(report);
  const undone = world.goal.objectives.find(({ id }) => report.assessment?.undoneObjectives.includes(id));
  if (unmet !== undefined) return { kind: 'unmet', name: titleOf(unmet.id) } as const;
  const unfixed = unfixedCauses.find(({ wasFixed }) => !wasFixed);
  if (unfixed !== undefined) return { kind: 'unfixed', name: unfixed.name } as const;
  if (undone !== undefined) return { kind: 'undone', name: titleOf(undone.id), by: undone.lapse } as const;
  if (unfixedCauses[0] !== undefined) return { kind: 'reverted', name: unfixedCauses[0].name } as const;
  const [weakness, ...others] = report.assessment?.weaknesses ?? [];
  if (weakness === undefined) return null;
  const first = describeWeakness(weakness, translate);
  const name = others.length === 0 ? first : t('debrief:verdict.job.andMore', { first, more: others.length });
  return { kind: 'weakness', name, weakness } as const;
}

function describeCompleteness(run: JudgedRun): Text {
  const omission = findOmission(run);
  if (omission !== null)
    return {
      title: t('debrief:verdict.job.unfinished'),
      detail: t(`debrief:verdict.job.${omission.kind}`, omission),
    };
  const repairs = listUnfixedCauses(run.world).length === 0 ? 'causesFixed' : 'optionalRepairOpen';
  const key = run.report.unfixedCauses === undefined ? 'objectivesMet' : repairs;
  return { title: t('debrief:verdict.job.finished'), detail: t(`debrief:verdict.job.${key}`) };
}

/** Whether the run completed a level that ends before any users connect, so that downtime is meaningless. */
export const endedBeforeService = ({ outcome, served }: ScoreReport): boolean => outcome === 'won' && !served;

/** Answers the questions that apply, in order. An unmet objective belongs to the last one. */
export function listAnswers(run: JudgedRun): readonly VerdictAnswer[] {
  const { report } = run;
  const limits = getMedalLimits(report);
  const isServing = report.served && report.assessment?.usersDown === 0;
  const aboutUsers: readonly VerdictAnswer[] = [
    { question: 'service', limit: isServing ? 'gold' : limits.service, ...describeService(run) },
    { question: 'downtime', limit: limits.downtime, ...describeDowntime(run, limits.downtime) },
  ];
  return [
    ...(endedBeforeService(report) ? [] : aboutUsers),
    { question: 'safety', limit: limits.safety, ...describeSafety(run) },
    {
      question: 'completeness',
      limit: findUnmetObjective(report) === undefined ? limits.completeness : 'none',
      ...describeCompleteness(run),
    },
  ];
}

function aboutCommand({ session, world }: JudgedRun, seq: number, advice: string): Advice {
  const entry = findLogEntry(session, seq);
  if (entry === undefined) return { text: advice };
  const action = {
    time: formatSimulatedClock(world, entry.at),
    action: describeCommand(entry.command, translate),
  };
  return { text: `${t('debrief:verdict.advice.action', action)} ${advice}`, at: entry.at };
}

function adviseOnConduct(run: JudgedRun): Advice | null {
  const { session, report } = run;
  const [loss] = report.dataLoss ? listMailLossCauses(session) : [];
  if (loss !== undefined) return { text: t(`debrief:mistakes.lossCause.${loss.kind}`), at: loss.at };
  const act = report.assessment?.unsafeActs[0];
  if (act !== undefined) {
    const command = findLogEntry(session, act.seq)?.command;
    return aboutCommand(run, act.seq, describeSafePractice({ ...act, command }, translate));
  }
  return report.dataLoss ? { text: t('debrief:verdict.advice.recoverMail') } : null;
}

/** Addresses the reason that the level failed. An action is the reason only if it lost mail that had to be recovered. */
function adviseOnFailure(run: JudgedRun): Advice {
  const unmet = run.world.goal.objectives.find(({ metAt }) => metAt === null);
  if (unmet === undefined) return { text: t('debrief:verdict.advice.restoreService') };
  const loss = unmet.predicate.kind === 'mailRecovered' && run.report.dataLoss ? adviseOnConduct(run) : null;
  return loss ?? { text: t('debrief:verdict.advice.unmet') };
}

/** The results of the replays, which arrive after the rest of the debrief. */
interface ReplayFindings {
  readonly mistakes: readonly Mistake[];
  readonly list: CounterfactualList;
}

/** Says why users waited for the trainee, if that accounts for most of a completed run's downtime above par. */
export function describeWaiting({
  session,
  report,
  world,
}: Pick<JudgedRun, 'session' | 'report' | 'world'>): string | null {
  const waiting = sumLoss(report.causes.filter(({ kind }) => kind === 'diagnosis'));
  const excess = report.lostUserMs - (report.floorUserMs ?? 0);
  if (waiting <= excess / 2 || report.outcome === 'lost') return null;
  const late = findLateRepair(session);
  if (late !== undefined) {
    const time = formatSimulatedClock(world, late.nextFaultAt);
    return t('debrief:verdict.advice.lateRepair', {
      fault: describeDomainEvent(late.fault, translate),
      time,
    });
  }
  const key = world.goal.incident === undefined ? 'slow' : 'waiting';
  return t(`debrief:verdict.advice.${key}`, { minutes: formatUserMinutes(waiting) });
}

function adviseOnIncident(run: JudgedRun, findings: ReplayFindings): Advice {
  const { session, report } = run;
  const [mistake] = findings.mistakes;
  const seq =
    session.log().find(({ at, command }) => at === mistake?.at && command.type === mistake.command.type)
      ?.seq ?? 0;
  if (explainsExcessDowntime(mistake, report))
    return aboutCommand(run, seq, t('debrief:verdict.advice.prolonged'));
  const all = findings.list.find((one) => one.weakness === 'all');
  const [weakness] = all?.parts ?? [];
  if (weakness !== undefined) {
    const what = describeWeakness(weakness, translate);
    return {
      text: t('debrief:verdict.advice.weakness', { weakness: what }),
      at: Math.max(0, weakness.outage - 1),
    };
  }
  return { text: describeWaiting(run) ?? t('debrief:verdict.advice.compare') };
}

/**
 * Returns the advice that would help the most, or null if the run earned gold. It is `pending` if it depends on
 * replays that have not finished.
 */
export function findAdvice(run: JudgedRun, findings: ReplayFindings | null): Advice | 'pending' | null {
  const { report } = run;
  if (report.medal === 'gold') return null;
  const omission = findOmission(run);
  const [outage] = listAvoidableOutages(report);
  if (report.outcome === 'lost') return adviseOnFailure(run);
  const conduct = adviseOnConduct(run);
  if (conduct !== null) return conduct;
  if (omission?.kind === 'undone' && omission.by?.kind === 'command')
    return aboutCommand(run, omission.by.seq, t('debrief:verdict.advice.undone'));
  if (omission?.kind === 'undone') return { text: t('debrief:verdict.advice.recurred', omission) };
  if (omission?.kind === 'weakness')
    return aboutCommand(run, omission.weakness.seq, describeWeaknessFix(omission.weakness, translate));
  if (omission !== null) return { text: t(`debrief:verdict.advice.${omission.kind}`, omission) };
  const incident = report.assessment?.downtime?.incident;
  const incidentExcess = incident === undefined ? 0 : incident.userMs - incident.parUserMs;
  if (outage !== undefined && outage.userMs >= incidentExcess) {
    const key = outage.isOverrun ? 'overrun' : 'needlessOutage';
    return aboutCommand(
      run,
      outage.seq,
      t(`debrief:verdict.advice.${key}`, { minutes: formatUserMinutes(outage.userMs) }),
    );
  }
  if (report.floorUserMs === null) return null;
  return findings === null ? 'pending' : adviseOnIncident(run, findings);
}
