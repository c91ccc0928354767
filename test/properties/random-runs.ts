import fc from 'fast-check';
import {
  checkInvariants,
  drainUntil,
  executeCommand,
  lostUserMs,
  nextEventAt,
  scoreReport,
  servingEvss,
  usersCounted,
  type World,
} from '#domain';
import { ms } from '#kernel';
import { strikeNow } from './random-faults.ts';
import { type Deed, deedOf, type RandomStep, randomSteps } from './random-steps.ts';
import { restlessness } from './restlessness.ts';
import { startingPoints } from './starting-points.ts';

/** Exceeds the duration of Exchange Setup, the longest job. */
const REST_MS = 1_000_000;
/**
 * Allows for a resource that fails on every node: it is tried four times per failover, for ten failovers
 * (P-12).
 */
const RESTS = 6;

/**
 * Applies random actions and checks the invariants after every event. It also totals downtime independently
 * to cross-check the ledger.
 */
export class RandomRun {
  world: World;
  readonly actions: { readonly at: number; readonly action: Deed }[] = [];
  private lostUserMs: number;

  constructor(start: World) {
    this.world = start;
    this.lostUserMs = lostUserMs(start);
  }

  /** Resolves and applies the step, then waits for its delay. */
  take(step: RandomStep): void {
    const action = deedOf(this.world, step);
    this.actions.push({ at: this.world.now, action });
    if (action !== null) this.see(this.after(action));
    this.pass(step.waitMs);
  }

  /** Advances time one event at a time. */
  pass(waitMs: number): void {
    const until = ms(this.world.now + waitMs);
    for (let at = nextEventAt(this.world); at !== null && at <= until; at = nextEventAt(this.world))
      this.see(drainUntil(this.world, at));
    this.see(drainUntil(this.world, until));
  }

  /** Waits for the cluster to settle and throws if it does not. A scheduled fault may disrupt it once. */
  rest(): void {
    const regrouped = this.actions.some(
      ({ action }) => action !== null && 'command' in action && action.command.type === 'changeResourceGroup',
    );
    let restless: readonly string[] = [];
    for (let rests = 0; rests === 0 || (rests < RESTS && restless.length > 0); rests += 1) {
      this.pass(REST_MS);
      restless = restlessness(this.world, regrouped);
    }
    if (restless.length > 0) throw new Error(`Not settled at ${this.world.now} ms: ${restless.join('; ')}`);
  }

  private after(action: Exclude<Deed, null>): World {
    if ('fault' in action) return strikeNow(this.world, action);
    const envelope = {
      seq: 1,
      at: this.world.now,
      actor: 'trainee:random' as const,
      command: action.command,
    };
    return executeCommand(this.world, envelope).world;
  }

  /** State is constant between events, so users affected after one event remain affected until the next. */
  private see(next: World): void {
    const without = servingEvss(this.world).reduce((sum, { id }) => sum + usersCounted(this.world, id), 0);
    this.lostUserMs += (next.now - this.world.now) * without;
    this.world = next;
    const report = scoreReport(next, { horizonMs: 86_400_000, floorUserMs: null });
    const told = report.causes.reduce((sum, { userMs }) => sum + userMs, 0);
    const broken = [...checkInvariants(next)];
    if (report.lostUserMs !== this.lostUserMs)
      broken.push(`the ledger reports ${report.lostUserMs} user-ms, expected ${this.lostUserMs}`);
    if (told !== report.lostUserMs)
      broken.push(`the causes add up to ${told} of ${report.lostUserMs} user-ms`);
    if (broken.length > 0) throw new Error(`at ${next.now} ms: ${broken.join('; ')}`);
  }
}

/**
 * Returns the number of sequences for each of the two test files: half of `RANDOM_SEQUENCES` (default 4,000).
 */
export function sequencesPerPart(): number {
  return Math.ceil(Number(process.env['RANDOM_SEQUENCES'] ?? 4000) / 2);
}

/** Runs random sequences. On failure, reports the actions that violated an invariant and their times. */
export function runRandomSequences(count: number, seed: number): number {
  const { built, stages } = startingPoints(seed);
  const start = fc.oneof(
    { weight: 3, arbitrary: fc.constantFrom(...built) },
    { weight: 1, arbitrary: fc.constantFrom(...stages) },
  );
  let done = 0;
  fc.assert(
    fc.property(start.map(hidden), randomSteps, ({ world }, steps) => {
      const run = new RandomRun(world);
      try {
        for (const step of steps) run.take(step);
        run.rest();
      } catch (error) {
        const actions = run.actions.map((action) => JSON.stringify(action)).join('\n');
        throw new Error(`${error instanceof Error ? error.message : String(error)}\nafter\n${actions}`);
      }
      done += 1;
    }),
    { numRuns: count, seed },
  );
  return done;
}

/** Wraps a world so that failure messages show a summary instead of its entire state. */
function hidden(world: World): { readonly world: World; readonly toString: () => string } {
  return { world, toString: () => `${world.levelId} at ${world.now} ms` };
}
