// Proves, merges and sorts what the detectors propose. See ADR 0047.
import { serializeCanonical } from '#kernel';
import type { Mistake } from '../counterfactual/counterfactual-types.ts';
import type { LogEntry, Moment } from '../counterfactual/replay-without.ts';
import { isRepairCall } from '../counterfactual/suspect-actions.ts';
import type { Task } from '../guides/guides.ts';
import { toWeaknessProblem } from '../repairs/problems.ts';
import { getFactKey, isTrue } from './facts.ts';
import { getFindingId } from './finding-id.ts';
import { type Candidate, type Claim, type Fact, type Finding, ranks } from './finding-types.ts';
import { locateFinding } from './locate-finding.ts';
import { detectLostTime, detectWrongDiagnosis, listExposures } from './lost-time.ts';
import { detectOpenWork } from './open-work.ts';
import { type Evidence, proveAny } from './prove-claim.ts';
import type { RunHistory } from './run-history.ts';
import { detectConduct, detectCorrections, isPassing } from './wrong-work.ts';

/** A candidate with its true claims, and with the action that it or they name. */
interface Proven extends Candidate {
  readonly claims: readonly Claim[];
  /** Set for missing redundancy that neither the level began with nor users felt. Any other subject says more. */
  readonly isIncidental: boolean;
}

/** Where several candidates describe one mistake, the first of these kinds names it. */
const SPECIFICITY = [
  'mailLoss',
  'unsafeAct',
  'wiring',
  'cause',
  'deadEnd',
  'weakness',
  'conflict',
  'fault',
  'damage',
  'objective',
  'repairOrder',
  'step',
];

/** Sorts a candidate without a remedy after all those with one. */
const UNPLACED = 1e6;

const getFact = ({ subject }: Candidate): Fact | undefined =>
  subject.kind === 'fact' ? subject.fact : undefined;

function getSpecificity(one: Proven): number {
  if (one.isIncidental) return SPECIFICITY.indexOf(one.action ? 'damage' : 'step') + 0.5;
  const index = SPECIFICITY.indexOf(getFact(one)?.kind ?? one.subject.kind);
  return index < 0 ? SPECIFICITY.length : index;
}

const listClaims = <Kind extends Claim['kind']>(group: readonly Proven[], kind: Kind) =>
  group
    .flatMap(({ claims }) => claims)
    .filter((claim): claim is Extract<Claim, { kind: Kind }> => claim.kind === kind);

/** Lists the steps that the claims advise, in the order in which Help takes them. */
function listAdvice(group: readonly Proven[]): readonly Task[] {
  const [first, ...others] = listClaims(group, 'fixes');
  const claims = first ? [first, ...others.filter(({ moment }) => moment === first.moment)] : [];
  const tasks = new Map(
    claims.flatMap(({ steps }) => steps.flatMap(({ task }, index) => (task ? [[index, task] as const] : []))),
  );
  return [...tasks].toSorted(([a], [b]) => a - b).map(([, task]) => task);
}

function prove(candidates: readonly Candidate[], evidence: Evidence): readonly Proven[] {
  const proven: Proven[] = [];
  for (const candidate of candidates) {
    const { needs = [], adds = [], yieldsTo } = candidate;
    const claims: (Claim | undefined)[] = [];
    if (yieldsTo && proven.some(yieldsTo)) continue;
    if (!needs.every((some) => claims[claims.push(proveAny(some, evidence)) - 1])) continue;
    const added = adds.map((some) =>
      some.some((one) => claims.includes(one)) ? undefined : proveAny(some, evidence),
    );
    const all = [...claims, ...added].filter((claim) => claim !== undefined);
    const [seq] = all.find((claim) => claim.kind === 'caused' || claim.kind === 'cost')?.seqs ?? [];
    const fact = getFact(candidate);
    const isIncidental =
      fact !== undefined &&
      isPassing(fact) &&
      !isTrue(evidence.run.start, fact) &&
      all.every(({ kind }) => kind !== 'exposed');
    proven.push({
      ...candidate,
      claims: all,
      isIncidental,
      action: candidate.action ?? evidence.run.findEntry(seq),
    });
  }
  return proven;
}

/** Candidates belong together if they share their fact, the weakness that led to it, or their remedy. */
function listKeys(one: Proven): readonly string[] {
  const causes = listClaims([one], 'exposed').flatMap(({ fact, weaknesses }) =>
    fact ? weaknesses.map(toWeaknessProblem) : [],
  );
  const remedy = listAdvice([one]).at(-1)?.command;
  return [
    ...[getFact(one) ?? [], causes].flat().map(getFactKey),
    ...(remedy ? [serializeCanonical(remedy)] : []),
  ];
}

/** Whether the repair of an open cause includes the remedy for other open work. */
const repairsToo = (cause: Proven, other: Proven): boolean =>
  getFact(cause)?.kind === 'cause' &&
  !cause.action &&
  !other.action &&
  listAdvice([cause]).some(({ command }) => listKeys(other).includes(serializeCanonical(command)));

const isOpenStep = ({ subject, action }: Proven): boolean => subject.kind === 'step' && !action;

/** One action is one finding, and two actions never are (F7). */
function merge(proven: readonly Proven[]): readonly (readonly Proven[])[] {
  const groups: Proven[][] = [];
  for (const one of proven.toSorted((a, b) => getSpecificity(a) - getSpecificity(b))) {
    const keys = listKeys(one);
    const isCompatible = (group: Proven[]) => !one.action || group.every(({ action }) => !action);
    const group =
      groups.find((others) => one.action && others.some(({ action }) => action === one.action)) ??
      groups.find(
        (others) =>
          isCompatible(others) &&
          (others.flatMap(listKeys).some((key) => keys.includes(key)) ||
            others.some((other) => repairsToo(one, other) || repairsToo(other, one))),
      );
    if (group) group.push(one);
    else groups.push([one]);
    // Its remedy can be an open step that the group's earlier candidates did not lead to.
    const step = groups.findIndex(
      (others) =>
        others !== group &&
        others.every((other) => isOpenStep(other) && listKeys(other).some((key) => keys.includes(key))),
    );
    if (group && step >= 0) group.push(...groups.splice(step, 1).flat());
  }
  const getOrder = (group: readonly Proven[]) =>
    Math.min(...group.map((one) => one.position ?? UNPLACED + proven.indexOf(one)));
  return groups.toSorted((a, b) => getOrder(a) - getOrder(b));
}

/** For an omission, practice begins where the step was due, or else after the trainee's last action. */
function findRetryMoment(run: RunHistory, group: readonly Proven[], action: LogEntry | undefined): Moment {
  const [{ subject, at }] = group as [Proven];
  if (action) return run.momentBefore(action);
  if (subject.kind === 'lateRepair') return run.momentAt(subject.fault.at);
  if (subject.kind === 'waiting') return run.momentAt(at ?? 0);
  const isDue = subject.kind === 'step' && ['missed', 'late', 'never'].includes(subject.state);
  return (isDue && listClaims(group, 'fixes')[0]?.moment) || run.findLastAction(at);
}

function toFinding(run: RunHistory, group: readonly Proven[]): Finding {
  const [lead] = group as [Proven];
  const fact = getFact(lead);
  const isOwnFact = (other: Fact) => fact !== undefined && getFactKey(other) === getFactKey(fact);
  const action = group.find((one) => one.action)?.action;
  const at = action?.at ?? group.find((one) => one.at !== undefined)?.at ?? null;
  const isPast = fact !== undefined && !isTrue(run.end.world, fact);
  const [fixedBy] = listClaims(group, 'fixed').find((claim) => isOwnFact(claim.fact))?.seqs ?? [];
  const fix = run.findEntry(fixedBy);
  const isCorrected = isPast && fix !== undefined && !(action && isRepairCall(fix));
  const cost = listClaims(group, 'cost').at(-1);
  const exposure = listClaims(group, 'exposed').find(({ userMs }) => userMs !== undefined);
  const userMs = cost?.userMs ?? exposure?.userMs;
  // What only shares a remedy with the subject does not follow from it.
  const follows = (one: Proven) => (one.action ?? listClaims([one], 'exposed')[0]) !== undefined;
  const facts = group
    .filter(
      (one) =>
        follows(one) &&
        !(one.isIncidental && ['damage', 'wiring', 'deadEnd'].includes(fact?.kind ?? lead.subject.kind)),
    )
    .flatMap((one) => getFact(one) ?? []);
  const parts =
    lead.subject.kind === 'step'
      ? listClaims([lead], 'fixes').flatMap((claim) => ('deviation' in claim.fact ? claim.fact : []))
      : [];
  const isMistake = action !== undefined || group.some(({ isOpenWork }) => !isOpenWork);
  const status = isMistake ? 'mistake' : run.hasBegunObjective ? 'unfinished' : 'notBegun';
  const seen = fact ? listClaims([lead], 'holds')[0]?.moment : action && run.momentAfter(action);
  const moment = seen ?? run.momentAt(at ?? run.end.at);
  const retryFrom = findRetryMoment(run, group, action);
  const finding: Finding = {
    ...lead.subject,
    id: `${isMistake ? '' : `${status}.`}${getFindingId(lead.subject, action?.command)}`,
    rank: ranks.find((rank) => group.some((one) => one.rank === rank)) ?? 'note',
    status,
    at,
    action: action?.command ?? null,
    claims: group.flatMap(({ claims }) => claims),
    related: run.log
      .filter((entry) => entry !== action && cost?.seqs.includes(entry.seq))
      .map(({ at, command }) => ({ at, command })),
    consequences: [...new Map([...parts, ...facts].map((one) => [getFactKey(one), one])).values()].filter(
      (one) => !isOwnFact(one) && isTrue(run.end.world, one),
    ),
    isPast,
    correctedAt: isCorrected ? fix.at : undefined,
    cost:
      userMs === undefined
        ? undefined
        : {
            userMs,
            isAlone: Boolean(cost?.apartFrom.length),
            weaknesses: cost ? [] : (exposure?.weaknesses ?? []),
          },
    advice: listAdvice(group),
    restoresService: listClaims(group, 'fixes').some((claim) => claim.fact.kind === 'usersDown'),
    // A run cannot return to a time before its upgrade, by which it may have ended.
    ...(run.start.goal.outcome === 'running' && { retryFrom }),
  };
  return { ...finding, scene: { moment, place: locateFinding(run.worldAt(moment), finding) } };
}

function getLoss(finding: Finding): number {
  if (finding.kind === 'waiting') return finding.userMs;
  return finding.cost?.userMs ?? (finding.kind === 'outage' ? (finding.excessUserMs ?? 0) : 0);
}

/** Within a rank, mistakes come first, then the larger loss, and then the order of Help's steps (F1). */
const compare = (a: Finding, b: Finding): number =>
  ranks.indexOf(a.rank) - ranks.indexOf(b.rank) ||
  Number(b.status === 'mistake') - Number(a.status === 'mistake') ||
  (a.rank === 'downtime' ? getLoss(b) - getLoss(a) : 0);

/** Lists the findings of a lab or case, the one that mattered most first. */
export function listRunFindings(evidence: Evidence, mistakes: readonly Mistake[]): readonly Finding[] {
  const { run, spared } = evidence;
  const candidates = [
    ...detectConduct(run),
    ...detectOpenWork(run, listExposures(spared)),
    ...detectCorrections(run),
    ...detectLostTime(run, mistakes, spared),
    ...detectWrongDiagnosis(run),
  ];
  return merge(prove(candidates, evidence))
    .map((group) => toFinding(run, group))
    .toSorted(compare);
}

/** Keeps what a trainee may see of a run in progress: their own mistakes, but no cause and no step of the solution. */
export const withoutAnswers = (findings: readonly Finding[], isCase: boolean): readonly Finding[] =>
  findings
    .filter((one) =>
      one.action === null ? !isCase && one.cost : !['step', 'deadEnd', 'repairOrder'].includes(one.kind),
    )
    .filter((one) => one.kind !== 'fact' || one.isPast || !['cause', 'conflict'].includes(one.fact.kind))
    .map((one) => ({ ...one, advice: [], consequences: [], restoresService: false }));
