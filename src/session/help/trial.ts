import type { Command, CommandResult, World } from '#domain';
import { findTechnicianCallOption } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import type { WorkBudget } from '../counterfactual/work-budget.ts';
import { getGuide, hasSameValues } from '../guides/guides.ts';
import { getTimeLimit } from '../pace/automatic-pace.ts';
import { getActor } from '../play-script.ts';
import type { Procedure } from '../repairs/procedure.ts';
import type { Session } from '../session-types.ts';
import { deriveGate } from './gate.ts';
import { listRepairedObjectives } from './milestones.ts';
import type { Obstacle, PlannedStep, Purpose, Rest } from './plan-types.ts';
import { hasTimedWork, isAtRest } from './rest.ts';

/** How long a group may keep failing over, or a service keep retrying, before the wait for it ends. */
const TRANSITION_TIMEOUT_MS = minutes(30);

interface State {
  readonly session: Session;
  readonly steps: readonly PlannedStep[];
  /** The worlds just before and just after each step, in turn. */
  readonly worlds: readonly World[];
  /** The time of the latest step, and the worlds that have been passed since then. */
  readonly since: number;
  readonly passed: readonly World[];
  /** The first solution step that could not be carried out. */
  readonly obstacle: Obstacle | null;
}

/** The parts of a world that record a command, whether or not it has changed anything. */
const RECORDS = ['events', 'seq', 'goal', 'ledger', 'rng'];

function isChanged(before: World, after: World): boolean {
  const isSame = (a: unknown, b: unknown) => a === b || (hasSameValues(a, b) && hasSameValues(b, a));
  return (
    after.goal.delegations !== before.goal.delegations ||
    Object.entries(after).some(
      ([key, value]) => !RECORDS.includes(key) && !isSame(Reflect.get(before, key), value),
    )
  );
}

/** A copy of a run on which advice is played. It records each command with what it waited for. */
export class Trial {
  readonly budget: WorkBudget;
  private state: State;

  private constructor(state: State, budget: WorkBudget) {
    this.state = state;
    this.budget = budget;
  }

  static start(run: Session, budget: WorkBudget): Trial {
    const { now } = run.frame().world;
    const session = run.fork(now);
    return new Trial({ session, steps: [], worlds: [], since: now, passed: [], obstacle: null }, budget);
  }

  get session(): Session {
    return this.state.session;
  }
  get world(): World {
    return this.session.frame().world;
  }
  get steps(): readonly PlannedStep[] {
    return this.state.steps;
  }
  get worlds(): readonly World[] {
    return this.state.worlds;
  }
  get obstacle(): Obstacle | null {
    return this.state.obstacle;
  }
  get isRunning(): boolean {
    return this.world.goal.outcome === 'running';
  }
  /** The time since the latest step. */
  get waitedMs(): number {
    return this.world.now - this.state.since;
  }

  /** Records which objectives the repairs since an earlier state have affected, or have prepared for. */
  labelRepairs(earlier: Trial, preparedFor?: string): void {
    const objectives = listRepairedObjectives(earlier.world, this.world).concat(preparedFor ?? []);
    const steps = this.steps.map((step, index) =>
      index >= earlier.steps.length && step.purpose.kind === 'repair'
        ? { ...step, purpose: { ...step.purpose, objectives } }
        : step,
    );
    this.state = { ...this.state, steps };
  }

  copy(): Trial {
    return new Trial({ ...this.state, session: this.session.fork(this.world.now) }, this.budget);
  }

  /** Continues from where a copy has arrived. */
  adopt(copy: Trial): void {
    this.state = copy.state;
  }

  /** Runs `work` on a copy, and keeps its result only if it returns true. */
  attempt(work: (copy: Trial) => boolean): boolean {
    const copy = this.copy();
    const isKept = work(copy);
    if (isKept) this.adopt(copy);
    return isKept;
  }

  query(command: Command): CommandResult {
    return this.session.query(command);
  }

  noteObstacle(obstacle: Obstacle): void {
    this.state = { ...this.state, obstacle: this.obstacle ?? obstacle };
  }

  /** Issues a command, unless it is rejected, unsafe or changes nothing. */
  give(command: Command, purpose: Purpose): 'given' | 'rejected' | 'unsafe' | 'needless' {
    if (!this.isRunning || !this.query(command).ok) return 'rejected';
    // The engine accepts some calls that the Call menu does not offer, such as any call before there is a cluster.
    if (command.type === 'callTechnician' && !findTechnicianCallOption(this.world, command))
      return 'rejected';
    this.budget.spend('command');
    const { world } = this;
    const { steps, worlds, passed, since } = this.state;
    const session = this.session.fork(world.now);
    session.submit(command, getActor(command));
    const after = session.frame().world;
    if (after.goal.unsafeActs.length > world.goal.unsafeActs.length) return 'unsafe';
    if (purpose.kind !== 'close' && !isChanged(world, after)) return 'needless';
    const step = { command, purpose, ...deriveGate(world, passed, command, since) };
    this.state = {
      ...this.state,
      session,
      steps: [...steps, step],
      worlds: [...worlds, world, after],
      since: world.now,
      passed: [],
    };
    return 'given';
  }

  /** Issues a procedure's commands, each when the previous one has finished. Returns false if one is unsafe. */
  run(procedure: Procedure, purpose: Purpose): boolean {
    for (let step = procedure.next(); step.done !== true; step = procedure.next(this.world)) {
      const result = this.give(step.value, purpose);
      if (result === 'unsafe') return false;
      if (result === 'given')
        this.waitForRest(getGuide(step.value).effect === 'background' ? 'work' : 'cluster');
    }
    return true;
  }

  /** Advances one event at a time, at most for `limitMs` and up to the level's time limit. */
  waitUntil(isDone: (world: World) => boolean, limitMs = Infinity): void {
    const until = Math.min(this.world.now + limitMs, getTimeLimit(this.world) + TRANSITION_TIMEOUT_MS);
    const passed = [...this.state.passed];
    while (this.isRunning && this.world.now < until && !isDone(this.world)) {
      this.budget.spend('step');
      passed.push(this.world);
      this.session.advanceTo(ms(Math.min(until, this.session.nextEventAt() ?? until)));
    }
    this.state = { ...this.state, passed };
  }

  /** Waits until the system is at rest, or until `isEnough` says that the wait is no longer needed. */
  waitForRest(rest: Rest, isEnough = (_: World) => false, limitMs = Infinity): void {
    const from = this.world.now;
    const isStalled = (world: World) => world.now - from > TRANSITION_TIMEOUT_MS && !hasTimedWork(world);
    this.waitUntil((world) => isEnough(world) || isAtRest(world, rest) || isStalled(world), limitMs);
  }

  /** Waits for rest only if it comes within this time. */
  waitBriefly(rest: Rest, limitMs: number): boolean {
    return (
      isAtRest(this.world, rest) ||
      this.attempt((copy) => {
        copy.waitForRest(rest, undefined, limitMs);
        return isAtRest(copy.world, rest);
      })
    );
  }
}
