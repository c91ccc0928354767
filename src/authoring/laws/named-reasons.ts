import {
  getMedalLimits,
  type IntroducedWeakness,
  type MedalLimits,
  medalMargins,
  type ScoreReport,
} from '#domain';
import { exhaust } from '#kernel';
import { analyzeRunStepwise, findMistakes, isRepairCall, type Mistake, type Session } from '#session';

interface Debrief {
  readonly run: Session;
  readonly report: ScoreReport;
  readonly mistakes: readonly Mistake[];
  /** Whether the command with this sequence number is listed as a mistake. */
  readonly isNamed: (action: { readonly seq: number }) => boolean;
}

/**
 * Avoidable outages need mistakes that account for most of them. Otherwise, an incident must be above its
 * par.
 */
function explainsDowntime({ report, mistakes }: Debrief): boolean {
  const { avoidable = [], incident, overdue } = report.assessment?.downtime ?? {};
  const excessUserMs = avoidable.reduce((sum, { userMs }) => sum + userMs, 0);
  if (excessUserMs <= medalMargins.graceUserMs.gold)
    return incident === undefined || overdue !== undefined || incident.userMs > incident.parUserMs;
  const namedMinutes = mistakes.reduce((sum, one) => sum + one.lostUserMinutes - one.without, 0);
  return namedMinutes * 60_000 >= excessUserMs / 2;
}

/** A technician's repair can leave a weakness. The call is not a mistake, so a finding must name the weakness. */
function isLeftByTechnician(run: Session, { seq, weakness }: IntroducedWeakness): boolean {
  return (
    run.log().some((entry) => entry.seq === seq && isRepairCall(entry)) &&
    exhaust(analyzeRunStepwise(run)).findings.some(({ id }) => id.endsWith(`weakness.${weakness}`))
  );
}

/** The fact that the debrief must show if one of the verdict's answers has limited the medal. */
const hasReason: Readonly<Record<keyof MedalLimits, (debrief: Debrief) => boolean>> = {
  service: ({ report: { objectives, assessment } }) =>
    objectives.some(({ metAtMs }) => metAtMs === null) || (assessment?.usersDown ?? 0) > 0,
  downtime: explainsDowntime,
  safety: ({ report, isNamed }) => report.assessment?.unsafeActs.every(isNamed) === true,
  completeness: ({ run, report, isNamed }) =>
    (report.assessment?.weaknesses ?? []).every((one) => isNamed(one) || isLeftByTechnician(run, one)),
};

/** Checks the first half of law 11: a result below gold names a reason for each answer that limited it. */
export function namesItsReason(run: Session, mistakes = findMistakes(run)): boolean {
  const report = run.report();
  const isNamed: Debrief['isNamed'] = ({ seq }) =>
    run.log().some((entry) => entry.seq === seq && mistakes.some(({ command }) => command === entry.command));
  const limits = getMedalLimits(report);
  const limited = (Object.keys(limits) as (keyof MedalLimits)[]).filter(
    (answer) => limits[answer] !== 'gold',
  );
  return (
    (report.medal === 'gold' || limited.length > 0) &&
    limited.every((answer) => hasReason[answer]({ run, report, mistakes, isNamed }))
  );
}
