import { countAllEmptyMailboxes } from '#cluster-view';
import {
  describeFinding,
  describeUnsafeAct,
  describeWeakness,
  type FindingContext,
  joinFindingText,
  translateFor,
} from '#content';
import { getMedalLimits, type Medal, type MedalLimits, type ScoreReport, type World } from '#domain';
import { countScoredUsers, listUnfixedCauses } from '#domain/selectors';
import { formatNumber, t, translate } from '#i18n';
import { type Finding, listAvoidableOutages, listDecisiveOverdueIncidents, type Session } from '#session';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';
import { formatSimulatedClock } from '../room/clock-text.ts';

/** A finished run, with the names of its objectives and causes in the trainee's language. */
export interface JudgedRun {
  readonly session: Session;
  readonly world: World;
  readonly report: ScoreReport;
  readonly titleOf: (objective: string) => string;
  readonly nameCause: (cause: string) => string;
}

/** The answer to one of the verdict's four questions. */
export interface VerdictAnswer {
  readonly question: keyof MedalLimits;
  /** The best medal that this answer allows. */
  readonly limit: Medal;
  readonly title: string;
  readonly detail: string;
}

export const formatUserMinutes = (userMs: number): string => formatNumber(userMs / USER_MS_PER_MINUTE, 0);

const findUnmetObjective = ({ objectives }: ScoreReport) =>
  objectives.find(({ metAtMs }) => metAtMs === null);

type Text = Pick<VerdictAnswer, 'title' | 'detail'>;

function describeService({ report, world }: JudgedRun): Text {
  const count = report.assessment?.usersDown ?? 0;
  if (count > 0)
    return {
      title: t('debrief:verdict.service.down'),
      detail: t('debrief:verdict.service.usersDown', { count }),
    };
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

function describeDowntime({ report, world }: JudgedRun, limit: Medal): Text {
  const { floorUserMs, lostUserMs } = report;
  if (floorUserMs === null)
    return { title: t('debrief:verdict.downtime.unknown'), detail: t('debrief:medal.noFloor') };
  const over = formatUserMinutes(lostUserMs - floorUserMs);
  if (limit === 'gold') {
    const key = lostUserMs <= floorUserMs ? 'withinPar' : 'withinMargin';
    return { title: t('debrief:verdict.downtime.reasonable'), detail: t(`debrief:verdict.downtime.${key}`) };
  }
  const count = listAvoidableOutages(report).length;
  if (count > 0)
    return {
      title: t('debrief:verdict.downtime.avoidable'),
      detail: t('debrief:verdict.downtime.ownOutages', { count }),
    };
  const [overdue] = listDecisiveOverdueIncidents(report);
  return {
    title: t('debrief:verdict.downtime.excessive'),
    detail:
      overdue === undefined
        ? t('debrief:verdict.downtime.overPar', { over })
        : t('debrief:verdict.downtime.overdue', { time: formatSimulatedClock(world, overdue.at) }),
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
function findOmission({ report, world, titleOf, nameCause }: JudgedRun) {
  const causes = listUnfixedCauses(world).filter(({ id }) => report.unfixedCauses?.includes(id));
  const unmet = findUnmetObjective(report);
  const undone = world.goal.objectives.find(({ id }) => report.assessment?.undoneObjectives.includes(id));
  if (unmet !== undefined) return { kind: 'unmet', name: titleOf(unmet.id) } as const;
  const unfixed = causes.find(({ fixedAt }) => fixedAt === null);
  if (unfixed !== undefined) return { kind: 'unfixed', name: nameCause(unfixed.id) } as const;
  if (undone !== undefined) return { kind: 'undone', name: titleOf(undone.id) } as const;
  if (causes[0] !== undefined) return { kind: 'reverted', name: nameCause(causes[0].id) } as const;
  const [test] = report.assessment?.failedTests ?? [];
  if (test !== undefined) return { kind: 'failedTest', name: formatSimulatedClock(world, test.at) } as const;
  const [late] = report.assessment?.lateObjectives ?? [];
  if (late !== undefined) return { kind: 'late', name: titleOf(late) } as const;
  const [weakness, ...others] = report.assessment?.weaknesses ?? [];
  if (weakness === undefined) return null;
  const first = describeWeakness(weakness, translate);
  const name = others.length === 0 ? first : t('debrief:verdict.job.andMore', { first, more: others.length });
  return { kind: 'weakness', name } as const;
}

function describeCompleteness(run: JudgedRun): Text {
  const omission = findOmission(run);
  if (omission !== null)
    return {
      title: t('debrief:verdict.job.unfinished'),
      detail: t(`debrief:verdict.job.${omission.kind}`, omission),
    };
  const open = listUnfixedCauses(run.world);
  const ordered = open.find(({ isRequired }) => isRequired);
  const named = ordered ?? open[0];
  const key = run.report.unfixedCauses === undefined ? 'objectivesMet' : 'causesFixed';
  return {
    title: t('debrief:verdict.job.finished'),
    detail:
      named === undefined
        ? t(`debrief:verdict.job.${key}`)
        : t(`debrief:verdict.job.${ordered ? 'repairOrdered' : 'optionalRepairOpen'}`, {
            name: run.nameCause(named.id),
          }),
  };
}

/** Whether the run completed a level that ends before any users connect, so that downtime is meaningless. */
export const endedBeforeService = ({ outcome, served }: ScoreReport): boolean => outcome === 'won' && !served;

/** Answers the questions that apply, in order. An unmet objective belongs to the last one. */
export function listAnswers(run: JudgedRun): readonly VerdictAnswer[] {
  const { report } = run;
  const limits = getMedalLimits(report);
  const isServing = report.assessment?.usersDown === 0;
  const aboutUsers: readonly VerdictAnswer[] = [
    { question: 'service', limit: isServing ? 'gold' : limits.service, ...describeService(run) },
    { question: 'downtime', limit: limits.downtime, ...describeDowntime(run, limits.downtime) },
  ];
  return [
    ...(report.served ? aboutUsers : []),
    { question: 'safety', limit: limits.safety, ...describeSafety(run) },
    {
      question: 'completeness',
      limit: findUnmetObjective(report) === undefined ? limits.completeness : 'none',
      ...describeCompleteness(run),
    },
  ];
}

export const getFindingContext = (run: JudgedRun): FindingContext => ({
  translate: translateFor(run.world, translate),
  formatTime: (at) => formatSimulatedClock(run.world, at),
  formatUserMinutes,
  nameObjective: run.titleOf,
  nameCause: run.nameCause,
});

export const formatFinding = (finding: Finding, run: JudgedRun): string =>
  joinFindingText(describeFinding(finding, getFindingContext(run)));
