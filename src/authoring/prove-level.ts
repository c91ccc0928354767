import { checkInvariants, type Medal, type World } from '#domain';
import type { Blunder, CompiledLevel, ProvableLevel, ScriptedCommand } from '#levels';
import { createSession, dealLevel, runScript, type ScriptRun, type Session, stepsFor } from '#session';
import { pastFaults } from './check-past.ts';
import type { Finding, Proof, ProofCode, ProofOptions, ProofProgress } from './proof.ts';
import { watchSteps } from './prove-steps.ts';

/** Ordered from worst to best. */
const medals: readonly Medal[] = ['none', 'bronze', 'silver', 'gold'];

const isBetter = (medal: Medal, other: Medal): boolean => medals.indexOf(medal) > medals.indexOf(other);

/** Results accumulated across the validation runs. */
interface Seen {
  readonly medals: Set<Medal>;
  /**
   * Medals earned by faulty runs that were expected to complete the level, but not with that specific medal.
   */
  readonly unexpected: Set<Medal>;
  readonly faults: Finding[];
  readonly remarks: Finding[];
}

/** Records a finding for the current run. */
type Say = (code: ProofCode, params?: Finding['params'], because?: Finding['because']) => void;

interface Played {
  readonly session: Session;
  readonly run: ScriptRun;
}

/** Runs {@link validateLevelIncrementally} to completion. */
export function proveLevel(level: ProvableLevel, options: ProofOptions): Proof {
  const runs = proving(level, options);
  let step = runs.next();
  while (step.done !== true) step = runs.next();
  return step.value;
}

/**
 * Validates a level by playing it, and yields progress after each run. Checks that the solution earns gold on
 * every seed, that doing nothing fails, that each faulty run has its expected result, that every medal is
 * attainable and that no invariant is violated.
 */
export function* proving(
  level: ProvableLevel,
  { seeds, deepSeeds }: ProofOptions,
): Generator<ProofProgress, Proof> {
  const seen: Seen = { medals: new Set(), unexpected: new Set(), faults: [], remarks: [] };
  const of = seeds + deepSeeds * (1 + level.blunders.length);
  let done = 0;
  const past = provePast(level, seeds);
  if (past.length > 0) return { faults: past, remarks: [] };
  for (let seed = 1; seed <= seeds; seed++) {
    proveSolution(level, seed, seed <= deepSeeds, seen);
    yield { done: ++done, of };
  }
  for (let seed = 1; seed <= deepSeeds; seed++) {
    const say = sayer(seen.faults, seed);
    const { session } = playOnce(level, seed, [], say);
    if (session.report().outcome !== 'lost') say('nothingWins');
    yield { done: ++done, of };
  }
  for (const blunder of level.blunders)
    for (const seed of seedsWith(level, blunder.for, deepSeeds)) {
      proveBlunder(level, blunder, seed, seen);
      yield { done: ++done, of };
    }
  // Skip the medal check for levels with variants, where a mistake's cost relative to par depends on the
  // variant.
  const wanted = level.twists === undefined ? medals.filter((one) => one !== 'none') : [];
  for (const medal of wanted.filter((one) => !seen.medals.has(one))) {
    const gotBetter = [...seen.unexpected].some((other) => isBetter(other, medal));
    sayer(gotBetter ? seen.remarks : seen.faults, null)('noMedal', { medal });
  }
  return { faults: seen.faults, remarks: seen.remarks };
}

/**
 * Returns the first `count` seeds that select the variant, or simply the first `count` seeds if none is
 * given.
 */
function seedsWith(level: CompiledLevel, twist: string | undefined, count: number): readonly number[] {
  const found: number[] = [];
  for (let seed = 1; found.length < count && seed <= MOST_SEEDS; seed++)
    if (twist === undefined || dealLevel(level, seed).drawn?.includes(twist)) found.push(seed);
  return found;
}

function sayer(list: Finding[], seed: number | null, blunder: string | null = null): Say {
  return (code, params = {}, because) => {
    list.push({ code, params, seed, blunder, ...(because === undefined ? {} : { because }) });
  };
}

/** Checks that the setup steps succeed on every seed. Otherwise, the level cannot be played at all. */
function provePast(level: CompiledLevel, seeds: number): readonly Finding[] {
  const faults: Finding[] = [];
  const codes = {
    'past.refused': 'pastRefused',
    'past.tooShort': 'pastTooShort',
    'past.busy': 'pastBusy',
  } as const;
  for (let seed = 1; seed <= seeds && faults.length === 0; seed++)
    for (const { step, code, params, because } of pastFaults(level, seed))
      sayer(faults, seed)(codes[code], { ...params, step: (step ?? 0) + 1 }, because);
  return faults;
}

function proveSolution(level: CompiledLevel, seed: number, deep: boolean, seen: Seen): void {
  const say = sayer(seen.faults, seed);
  const { session, run } = playOnce(level, seed, dealLevel(level, seed).reference, deep ? say : null, say);
  const report = session.report();
  seen.medals.add(report.medal);
  if (report.outcome !== 'won') {
    const open = report.objectives.filter(({ metAtMs }) => metAtMs === null).map(({ id }) => id);
    say('notWon', { open: open.join(', ') });
  } else if (report.medal !== 'gold') say('notGold', { medal: report.medal });
  for (const { step, command, verdict } of run.refused)
    say('stepRefused', { step, command: command.type, code: verdict.reason }, verdict);
  const { length } = session.level.reference;
  if (run.given < length) say('stepSpare', { given: run.given, length });
  for (const text of checkInvariants(session.frame().world)) say('invariant', { text });
}

function proveBlunder(level: CompiledLevel, blunder: Blunder, seed: number, seen: Seen): void {
  const say = sayer(seen.faults, seed, blunder.id);
  const script = stepsFor(dealLevel(level, seed).drawn ?? [], blunder.script);
  const { session, run } = playOnce(level, seed, script, say);
  const report = session.report();
  const { outcome, medal, loss, refused, unmet } = blunder.expect;
  seen.medals.add(report.medal);
  if (report.outcome !== outcome) say('outcome', { is: report.outcome, wanted: outcome });
  if (outcome === 'won' && report.medal !== medal) seen.unexpected.add(report.medal);
  const both = { is: report.medal, wanted: medal ?? '' };
  if (medal !== null && isBetter(report.medal, medal))
    sayer(seen.remarks, seed, blunder.id)('betterMedal', both);
  else if (medal !== null && report.medal !== medal) say('medal', both);
  if (loss !== null) {
    const lines = report.causes.filter(({ kind }) => kind === loss.kind);
    const lostMs = lines.reduce((sum, line) => sum + line.userMs, 0);
    if (lostMs < loss.userMinutes * 60_000)
      say('loss', { is: Math.floor(lostMs / 60_000), kind: loss.kind, wanted: loss.userMinutes });
  }
  if (refused !== null && !run.refused.some(({ verdict }) => verdict.reason === refused))
    say('notRefused', { reason: refused });
  for (const id of unmet) {
    if (report.objectives.some((objective) => objective.id === id && objective.metAtMs !== null))
      say('met', { objective: id });
  }
}

/** The search limit, which is large enough for every variant to be selected. */
const MOST_SEEDS = 1000;
/** Limits the violations reported per run, to keep the output readable. */
const MOST_BROKEN = 20;

/**
 * Plays a script. `onViolation` reports invariant violations after each time step, and `onStep` reports
 * misleading objective steps.
 */
function playOnce(
  level: CompiledLevel,
  seed: number,
  script: readonly ScriptedCommand[],
  onBroken: Say | null,
  onStep: Say | null = null,
): Played {
  const session = createSession({ level, seed });
  if (onStep !== null) watchSteps(level, session, onStep);
  if (onBroken !== null) watchInvariants(session, onBroken);
  return { session, run: runScript(session, script, level.setup.deadlineMs + 1) };
}

function watchInvariants(session: Session, say: Say): void {
  let count = 0;
  const where = (world: World): string => `${world.now} ms: `;
  session.subscribe(({ world }) => {
    if (count >= MOST_BROKEN) return;
    for (const text of checkInvariants(world)) {
      say('invariant', { text: where(world) + text });
      count += 1;
    }
  });
}
