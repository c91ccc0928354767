import { listFixableWeaknesses, listWeaknesses } from '#domain';
import type { TimedCommand } from '../counterfactual/counterfactual-types.ts';
import type { Moment } from '../counterfactual/replay-without.ts';
import { replayUntil } from '../counterfactual/replay-without.ts';
import { listFaultProblems, toWeaknessProblem } from '../repairs/problems.ts';
import { isTrue, refineFact } from './facts.ts';
import type { Claim, Fact, Scene } from './finding-types.ts';
import { locateFact } from './locate-finding.ts';
import { type Evidence, proveAny } from './prove-claim.ts';
import { type RunHistory, type State, toMoment } from './run-history.ts';

/** Something that was wrong and that the trainee fixed. Each of the `actions` was needed for that (F6). */
export interface Fix {
  readonly fact: Fact;
  readonly actions: readonly TimedCommand[];
  readonly claims: readonly Claim[];
  readonly scene: Scene;
}

/** The most actions before a fix that are tested for being part of it. */
const MAX_ACTIONS = 12;

/** Lists what there was to find, and from when: a case's causes, or else a lab's weaknesses and faults. */
function listFindable(run: RunHistory): readonly (readonly [Fact, Moment])[] {
  const { start, end } = run;
  const first = run.momentAfter(undefined);
  const since = (at: number) => (at <= start.now ? first : run.momentAt(at));
  const causes = end.world.goal.incident?.causes.filter(({ fixed }) => fixed.length > 0);
  if (causes)
    return causes.flatMap(({ id, occurredAt }) =>
      occurredAt === null ? [] : [[{ kind: 'cause', cause: id }, since(occurredAt)] as const],
    );
  // A cluster that is still to be built has nothing to find.
  const weaknesses =
    start.cluster === null ? [] : [...listFixableWeaknesses(start), ...listWeaknesses(start)];
  const faults = end.world.events.flatMap(({ type, at, data }) =>
    (type === 'fault.struck' ? listFaultProblems(run.worldAt(since(at))) : [])
      .filter((problem) => 'hit' in problem && 'hit' in data && problem.hit === data.hit)
      .map((problem) => [problem, since(at)] as const),
  );
  return [...weaknesses.map((one) => [refineFact(start, toWeaknessProblem(one)), first] as const), ...faults];
}

/** Lists the run's states, and those just before each fault, which can bring back what the trainee had fixed. */
function listStates(run: RunHistory): readonly Omit<State, 'action'>[] {
  const beforeFaults = run.end.world.events
    .filter(({ type, at }) => type === 'fault.struck' && at > run.start.now)
    .map(({ at }) => run.momentAt(at - 1))
    .map((moment) => ({ ...moment, world: run.worldAt(moment) }));
  return [...run.states, ...beforeFaults].toSorted((a, b) => a.logLength - b.logLength || a.at - b.at);
}

function findFix(fact: Fact, later: ReturnType<typeof listStates>, evidence: Evidence): readonly Fix[] {
  const { run, budget } = evidence;
  const onset = later.findIndex(({ world }) => isTrue(world, fact));
  const index = later.findIndex(({ world }, at) => at > onset && !isTrue(world, fact));
  const fixed = later[index];
  if (fixed === undefined) return [];
  const moment = toMoment(fixed);
  const recent = run.log.slice(later[0]?.logLength, moment.logLength);
  const entries = run.states
    .flatMap(({ action }) => (action && recent.includes(action) ? action : []))
    .slice(-MAX_ACTIONS);
  // A change and its reversal are needless together, although the reversal alone cannot be left out.
  let needless: typeof entries = [];
  for (const entry of entries) {
    const world = budget.attempt(() => replayUntil(run.session, [...needless, entry], moment, budget, true));
    if (world && !isTrue(world, fact)) needless = [...needless, entry];
  }
  const needed = entries.flatMap((entry) => {
    const claim =
      !needless.includes(entry) && proveAny([{ kind: 'fixed', fact, moment, seqs: [entry.seq] }], evidence);
    return claim ? { claim, action: { at: entry.at, command: entry.command } } : [];
  });
  const seen = later[Math.max(0, onset)] ?? fixed;
  const scene = { moment: toMoment(seen), place: locateFact(seen.world, fact) };
  return needed.length === 0
    ? []
    : [
        {
          fact,
          actions: needed.map(({ action }) => action),
          claims: needed.map(({ claim }) => claim),
          scene,
        },
      ];
}

/** Lists what the trainee found and fixed, in the order of the fixes (F3). One repair is listed once. */
export function listFixes(evidence: Evidence): readonly Fix[] {
  const states = listStates(evidence.run);
  const fixes = listFindable(evidence.run).flatMap(([fact, since]) =>
    findFix(
      fact,
      states.filter(({ logLength, at }) => logLength >= since.logLength && at >= since.at),
      evidence,
    ),
  );
  const getSeq = ({ claims }: Fix) =>
    Math.max(...claims.flatMap((claim) => ('seqs' in claim ? claim.seqs : [])));
  const isRepeat = (fix: Fix) =>
    fix.fact.kind !== 'cause' && fixes.find((one) => getSeq(one) === getSeq(fix)) !== fix;
  return fixes.filter((fix) => !isRepeat(fix)).toSorted((a, b) => getSeq(a) - getSeq(b));
}
