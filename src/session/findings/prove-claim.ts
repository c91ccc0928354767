// Proves the claims of findings by replaying the run (F6).
import { executeCommand, type World } from '#domain';
import { lostUserMs } from '#domain/selectors';
import { minutes, ms, serializeCanonical } from '#kernel';
import { type CounterfactualList, USER_MINUTE } from '../counterfactual/counterfactual-types.ts';
import type { MistakeSearch } from '../counterfactual/find-mistakes.ts';
import { replayWithFixes } from '../counterfactual/replay-with-fixes.ts';
import { replayUntil } from '../counterfactual/replay-without.ts';
import type { WorkBudget } from '../counterfactual/work-budget.ts';
import { advanceWorld } from '../timeline.ts';
import { isTrue } from './facts.ts';
import type { Claim } from './finding-types.ts';
import type { RunHistory } from './run-history.ts';

/** How long a fact must outlast the steps without the advised ones, so that it did not merely end sooner. */
const GRACE_MS = minutes(10);

export interface Evidence {
  readonly run: RunHistory;
  readonly budget: WorkBudget;
  /** The replays that the searches for mistakes and weaknesses have already made. */
  readonly search: MistakeSearch;
  readonly spared: CounterfactualList;
  /** The worlds that proofs have reached, by the path to each. Many claims share a replay, or its first steps. */
  readonly worlds: Map<string, World>;
}

function reach({ worlds }: Evidence, path: string, replay: () => World): World {
  const world = worlds.get(path) ?? replay();
  worlds.set(path, world);
  return world;
}

type ClaimOf<Kind extends Claim['kind']> = Extract<Claim, { kind: Kind }>;

const toEntries = ({ run }: Evidence, seqs: readonly number[]) =>
  run.log.filter(({ seq }) => seqs.includes(seq));

function isChangedBy(
  evidence: Evidence,
  { fact, moment, seqs, laterMs = 0 }: Omit<ClaimOf<'caused'>, 'kind'>,
  wasTrue: boolean,
) {
  const { run, budget } = evidence;
  if (isTrue(run.worldAt(moment), fact) !== wasTrue) return false;
  const until = { ...moment, at: moment.at + laterMs };
  const replay = () => replayUntil(run.session, toEntries(evidence, seqs), until, budget, true);
  return isTrue(reach(evidence, serializeCanonical([until, seqs]), replay), fact) !== wasTrue;
}

function playSteps(evidence: Evidence, { moment, steps, until }: ClaimOf<'fixes'>): World {
  const { run, budget } = evidence;
  let path = serializeCanonical(moment);
  let world = reach(evidence, path, () => run.worldAt(moment));
  const follow = (leg: unknown, replay: () => World) => {
    path += ` ${serializeCanonical(leg)}`;
    world = reach(evidence, path, replay);
  };
  const wait = (at: number) => follow(at, () => advanceWorld(world, ms(at), budget.visit));
  for (const [index, { at, command }] of steps.entries()) {
    wait(at);
    const entry = { seq: (run.log.at(-1)?.seq ?? 0) + index + 1, at: world.now, command };
    follow(command, () => {
      budget.spend('command');
      return world.goal.outcome === 'running'
        ? executeCommand(world, { ...entry, actor: 'script' }).world
        : world;
    });
  }
  wait(until);
  return world;
}

/** Each proof returns whether its claim is true or, if the claim has a figure, the claim with that figure. */
const proofs: {
  readonly [Kind in Claim['kind']]: (claim: ClaimOf<Kind>, evidence: Evidence) => Claim | boolean;
} = {
  holds: ({ fact, moment }, { run }) => isTrue(run.worldAt(moment), fact),
  caused: (claim, evidence) => isChangedBy(evidence, claim, true),
  fixed: (claim, evidence) => isChangedBy(evidence, claim, false),
  cost(claim, evidence) {
    const { seqs, apartFrom } = claim;
    const { world } = evidence.run.end;
    const actual = { lostUserMs: lostUserMs(world), isComplete: true, until: world.now };
    const base = apartFrom.length === 0 ? actual : evidence.search.replay(toEntries(evidence, apartFrom));
    const {
      lostUserMs: without,
      isComplete,
      until,
    } = evidence.search.replay(toEntries(evidence, [...seqs, ...apartFrom]));
    const userMs = base.lostUserMs - without;
    const isComparable =
      isComplete && base.isComplete && (base === actual || Math.min(until, base.until) === world.now);
    return isComparable && userMs >= USER_MINUTE && { ...claim, userMs, until };
  },
  exposed(claim, { run, budget, spared }) {
    const { fact, weaknesses } = claim;
    if (fact)
      return isTrue(run.end.world, fact) && !isTrue(replayWithFixes(run.session, weaknesses, budget), fact);
    const listed = JSON.stringify(
      weaknesses.map(({ weakness, subject, since }) => [weakness, subject, since]),
    );
    const replay = spared.find((one) => {
      const fixed = one.weakness === 'all' ? one.parts : [one];
      return (
        JSON.stringify(fixed.map(({ weakness, subject, since }) => [weakness, subject, since])) === listed
      );
    });
    const saved = replay === undefined ? 0 : replay.lostUserMinutes - replay.without;
    return saved >= 1 && { ...claim, userMs: Math.round(saved * USER_MINUTE) };
  },
  fixes(claim, evidence) {
    const others = {
      ...claim,
      steps: claim.steps.filter(({ task }) => !task),
      until: claim.until + GRACE_MS,
    };
    return !isTrue(playSteps(evidence, claim), claim.fact) && isTrue(playSteps(evidence, others), claim.fact);
  },
};

/** Returns the first of these claims that is true. One that the budget does not cover counts as false. */
export function proveAny(claims: readonly Claim[], evidence: Evidence): Claim | undefined {
  for (const claim of claims) {
    const prove = () => proofs[claim.kind](claim as never, evidence);
    const result = claim.kind === 'holds' ? prove() : evidence.budget.attempt(prove);
    if (result) return result === true ? claim : result;
  }
  return undefined;
}
