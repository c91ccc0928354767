import { validateCommand, type World } from '#domain';
import { areObjectivesMet, countUsersDown } from '#domain/selectors';
import { ms, serializeCanonical } from '#kernel';
import type { Moment } from '../counterfactual/replay-without.ts';
import { haveSameObject, type Task, toTask } from '../guides/guides.ts';
import { completeRun } from '../help/plan-help.ts';
import type { PlannedStep } from '../help/plan-types.ts';
import type { Trial } from '../help/trial.ts';
import { isSameAs, isTrue } from './facts.ts';
import type { Claim, Fact } from './finding-types.ts';
import type { RunHistory } from './run-history.ts';

/** An effect can take until after the next few steps to appear. */
const MAX_DELAY_STEPS = 3;

/** The steps with which Help completes a run from a moment. All advice is taken from them (F2). */
export class WayOut {
  readonly moment: Moment;
  readonly steps: readonly PlannedStep[];
  /** The worlds just before and just after each step, in turn, and the one at the end. */
  readonly worlds: readonly World[];
  /** The run's last world, as if it could still be continued. */
  private readonly unchanged: World;

  private constructor(moment: Moment, { steps, worlds, world }: Trial, end: World) {
    this.unchanged = { ...end, goal: { ...end.goal, outcome: 'running' } };
    this.moment = moment;
    this.steps = steps;
    this.worlds = [...worlds, world];
  }

  static find({ session, steps, end }: RunHistory, moment: Moment, isAnyEnough = false): WayOut | null {
    const trial =
      steps.length === 0 ? null : completeRun(session.fork(ms(moment.at), moment.logLength), isAnyEnough);
    return trial && new WayOut(moment, trial, end.world);
  }

  getStep(index: number): PlannedStep {
    return this.steps[index] as PlannedStep;
  }

  private getWorldBefore(index: number): World {
    return this.worlds[2 * index] as World;
  }

  getTask(index: number, world = this.getWorldBefore(index)): Task {
    return toTask(world, this.getStep(index).command);
  }

  /** Whether the level could not be completed before this step. */
  isNeededToComplete(index: number): boolean {
    const world = this.getWorldBefore(index);
    return !areObjectivesMet(world) || countUsersDown(world) > 0;
  }

  /** Whether a step unplugs a cable in order to connect one. */
  beginsMove(index: number): boolean {
    const [first, second] = this.steps.slice(index).map(({ command }) => command.type);
    return first === 'disconnectCable' && second === 'connectCable';
  }

  /** Returns the step without which a repair is rejected, however long the trainee waits, or a negative number. */
  private findEnabler(index: number): number {
    const { command, purpose } = this.getStep(index);
    const isAccepted = (world: World) => validateCommand(world, command).ok;
    if (purpose.kind !== 'repair' || isAccepted(this.unchanged)) return -1;
    return this.steps.findIndex((_, other) => isAccepted(this.getWorldBefore(other))) - 1;
  }

  /** Lists the steps that belong to the same repair, cause or move of a cable as this one, or prepare it. */
  private listRelated(index: number): readonly number[] {
    const getKey = ({ purpose }: PlannedStep) =>
      purpose.kind === 'solution' ? purpose.cause : serializeCanonical(purpose);
    const key = getKey(this.getStep(index));
    const isMove = (first: number) =>
      'isPreparation' in this.getStep(first).purpose || this.beginsMove(first);
    const { command } = this.getStep(index);
    const enabler = this.findEnabler(index);
    return this.steps.flatMap((step, other) =>
      other === index ||
      other === enabler ||
      (other < index && step.purpose.kind === 'solution' && haveSameObject(step.command, command)) ||
      (key !== undefined && getKey(step) === key) ||
      (Math.abs(other - index) === 1 && isMove(Math.min(other, index)))
        ? other
        : [],
    );
  }

  /** Claims that a step, with the `related` ones, ends a fact. Returns nothing if the fact outlasts the plan. */
  advise(index: number, fact: Fact, related = this.listRelated(index)): readonly Claim[] {
    const end = Math.max(...related.filter((one) => one <= index + 1));
    const last = this.worlds.findIndex((world, at) => at > 2 * end && !isTrue(world, fact));
    if (last < 0 || !related.some((one) => isTrue(this.getWorldBefore(one), fact))) return [];
    const steps = this.steps.slice(0, Math.ceil(last / 2)).map(({ command }, at) => ({
      command,
      at: this.getWorldBefore(at).now,
      ...(related.includes(at) && { task: this.getTask(at) }),
    }));
    return [{ kind: 'fixes', fact, moment: this.moment, steps, until: (this.worlds[last] as World).now }];
  }

  /** Whether a fact ends with a step, or with those that belong to it. */
  isEndedBy(index: number, fact: Fact): boolean {
    const first = Math.min(...this.listRelated(index));
    const after = this.worlds.slice(2 * index + 1, 2 * index + 3);
    return isTrue(this.getWorldBefore(first), fact) && after.some((world) => !isTrue(world, fact));
  }

  /** Returns the index of the last step that Help takes for this very fact, or -1. */
  findOwnStep(fact: Fact): number {
    return this.steps.findLastIndex(({ purpose }) =>
      purpose.kind === 'repair'
        ? isSameAs(fact)(purpose.problem)
        : purpose.kind === 'solution' && fact.kind === 'cause' && purpose.cause === fact.cause,
    );
  }

  /** Lists the steps that may have ended a fact, the likeliest first. */
  listFixingSteps(fact: Fact): readonly number[] {
    const own = this.findOwnStep(fact);
    // Other steps can end damage in passing, or cause it again.
    if (fact.kind === 'damage' || (own >= 0 && fact.kind !== 'cause')) return own < 0 ? [] : [own];
    const truths = this.worlds.map((world) => isTrue(world, fact));
    const last = Math.floor(truths.findIndex((isOpen, index) => isOpen && truths[index + 1] === false) / 2);
    const recent = Array.from({ length: Math.min(MAX_DELAY_STEPS, last + 1) }, (_, back) => last - back);
    // A step on the subject itself can take effect only with a later one, such as the repair of its power source.
    const isOnSubject = ({ command }: PlannedStep) =>
      command.type === 'connectCable' && 'subject' in fact && command.from.startsWith(`${fact.subject}/`);
    const direct = this.steps.slice(0, last + 1).flatMap((step, index) => (isOnSubject(step) ? index : []));
    return [...new Set([own, ...direct.toReversed(), ...recent])].filter(
      (index) => index >= 0 && this.getStep(index).purpose.kind !== 'close',
    );
  }
}
