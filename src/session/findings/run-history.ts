import type { Assessment, World } from '#domain';
import { ms } from '#kernel';
import type { LogEntry, Moment } from '../counterfactual/replay-without.ts';
import { isRepairCall, listOwnActions } from '../counterfactual/suspect-actions.ts';
import { isEquivalent, isSameAction } from '../guides/guides.ts';
import { canPlanHelp } from '../help/availability.ts';
import { findMetTime, listMetObjectives } from '../help/milestones.ts';
import { matchSteps, type RunStep, resolveStep } from '../help/open-steps.ts';
import { traceSolution } from '../help/solution-trace.ts';
import { getWorldAtLogStart } from '../initial-world.ts';
import { getAssessment } from '../scoring/assess-run.ts';
import type { Session } from '../session-types.ts';
import { replayFromCheckpoint } from '../timeline.ts';
import { isTrue } from './facts.ts';
import type { Claim, Fact } from './finding-types.ts';

/** The run after one of the trainee's actions has had its effect, which is just before their next one. */
export interface State extends Moment {
  /** Undefined for the state before the first action. */
  readonly action: LogEntry | undefined;
  readonly world: World;
}

/** How long before an action a retry resumes the run. */
const LEAD_MS = 10_000;
/** An effect can take until after the next few actions to appear. */
const MAX_SUSPECTS = 3;

export const toMoment = ({ at, logLength }: Moment): Moment => ({ at, logLength });

/** What every detector needs to know about a run. */
export class RunHistory {
  readonly session: Session;
  readonly log: readonly LogEntry[];
  readonly start: World;
  readonly states: readonly State[];
  readonly end: State;
  readonly assessment: Assessment | undefined;
  /** The solution's steps, with the trainee's commands for them. */
  readonly steps: readonly RunStep[];
  readonly isWon: boolean;
  /** Whether the trainee has acted since the latest objective was met, or has taken a step for an open one (F7). */
  readonly hasBegunObjective: boolean;

  constructor(session: Session) {
    const { world } = session.frame();
    const actions = listOwnActions(session);
    this.session = session;
    this.log = session.log();
    this.start = getWorldAtLogStart(session);
    this.end = { action: actions.at(-1), at: world.now, logLength: this.log.length, world };
    let checkpoint = { world: this.start, logLength: 0 };
    const earlier = actions.map((next, index): State => {
      const logLength = this.log.indexOf(next);
      checkpoint = {
        world: replayFromCheckpoint(checkpoint, this.log.slice(0, logLength), next.at),
        logLength,
      };
      return { action: actions[index - 1], at: next.at, ...checkpoint };
    });
    this.states = [...earlier, this.end];
    this.assessment = getAssessment(session);
    this.steps = canPlanHelp(session) ? matchSteps(session) : [];
    this.isWon = session.report().outcome === 'won';
    const countMet = (state?: State) => state && listMetObjectives(state.world).length;
    const open = this.steps.filter(({ objective }) => objective && findMetTime(world, objective) === null);
    const isForOpenStep = ({ seq, command }: LogEntry) =>
      !this.steps.some((step) => step.givenSeq === seq && !open.includes(step)) &&
      open.some((step) => isSameAction(resolveStep(world, step), command));
    this.hasBegunObjective = countMet(earlier.at(-1)) === countMet(this.end) || actions.some(isForOpenStep);
  }

  findEntry(seq: number | undefined): LogEntry | undefined {
    return this.log.find((entry) => entry.seq === seq);
  }

  worldAt({ at, logLength }: Moment): World {
    const state = this.states.find((one) => one.at === at && one.logLength === logLength);
    return state?.world ?? this.session.worldAt(ms(at), logLength);
  }

  /** Returns the moment at a time, after the commands of that instant. */
  momentAt(at: number): Moment {
    return { at: Math.max(this.start.now, at), logLength: this.log.filter((entry) => entry.at <= at).length };
  }

  /** Returns the moment just after a command, or the start of the run. */
  momentAfter(entry: LogEntry | undefined): Moment {
    return { at: entry?.at ?? this.start.now, logLength: entry ? this.log.indexOf(entry) + 1 : 0 };
  }

  /** Returns a moment shortly before a command, which keeps every earlier one (F9). */
  momentBefore(entry: LogEntry): Moment {
    const previous = this.momentAfter(this.log[this.log.indexOf(entry) - 1]);
    return { ...previous, at: Math.max(previous.at, entry.at - LEAD_MS) };
  }

  /** Returns the moment after the trainee's last action before a time. */
  findLastAction(before = Infinity): Moment {
    return this.momentAfter(this.states.findLast(({ action }) => action && action.at < before)?.action);
  }

  /** Whether a command is one of the solution's, with the same values. A repetition is not. */
  isSolutionStep({ seq, command }: LogEntry): boolean {
    const { world } = this.end;
    return (
      this.steps.some(({ givenSeq }) => givenSeq === seq) &&
      this.steps.some((step) => isEquivalent(resolveStep(world, step), command))
    );
  }

  /** Whether the solution itself has this fact at some point, or from its world with this index on. */
  isInSolution(fact: Fact, from = 0): boolean {
    const { level, seed } = this.session;
    return (
      this.steps.length > 0 &&
      traceSolution(level, seed)
        .worlds.slice(from)
        .some((world) => isTrue(world, fact))
    );
  }

  /** Returns the state before the first action that is not the solution's next step. */
  findDeparture(): State {
    const index = this.states.findIndex(
      ({ action }, at) =>
        action && !(this.steps[at - 1]?.givenSeq === action.seq && this.isSolutionStep(action)),
    );
    return this.states[index - 1] ?? this.end;
  }

  /** Lists the last actions before a fact appeared that holds at a moment, the latest first. */
  listActionsBefore(fact: Fact, moment: Moment): readonly LogEntry[] {
    const states = this.states.filter(
      ({ action }) => this.log.indexOf(action as LogEntry) < moment.logLength,
    );
    const onset = states.findLastIndex((one) => one.at <= moment.at && !isTrue(one.world, fact)) + 1;
    const recent = onset === 0 ? [] : states.slice(0, onset + 1).slice(-MAX_SUSPECTS);
    // What appears only with a later fault is that fault's doing.
    const { at: seenAt = 0 } = states[onset] ?? {};
    const fault = this.end.world.events.find(
      ({ type, at }) => type === 'fault.struck' && at <= seenAt && at > (recent.at(-1)?.action?.at ?? 0),
    );
    if (fault && !isTrue(this.worldAt(this.momentAt(fault.at - 1)), fact)) return [];
    return recent.flatMap(({ action }) => action ?? []).toReversed();
  }

  /** Proposes the actions that may have caused a fact: those with which it appeared, and then the `others`. */
  blame(fact: Fact, moment: Moment, others: readonly (number | undefined)[] = []): readonly Claim[] {
    const isRequired = (entry: LogEntry) =>
      this.isSolutionStep(entry) ||
      (this.steps.some(({ givenSeq }) => givenSeq === entry.seq) && this.isInSolution(fact));
    // Turning a server on only reveals that its Cluster service cannot start.
    const isInnocent = (entry: LogEntry) =>
      isRepairCall(entry) ||
      entry.command.type === 'askColleague' ||
      (entry.command.type === 'pressPowerButton' && fact.kind === 'damage' && fact.damage === 'nodeStopped');
    const suspects = [...this.listActionsBefore(fact, moment), ...others.map((seq) => this.findEntry(seq))];
    return [...new Set(suspects)].flatMap((entry): readonly Claim[] =>
      entry === undefined || isInnocent(entry) || isRequired(entry)
        ? []
        : [{ kind: 'caused', fact, moment: toMoment(moment), seqs: [entry.seq] }],
    );
  }

  /** Proposes the actions with which the trainee may have ended a fact that held at a moment. */
  credit(fact: Fact, since: Moment): readonly Claim[] {
    const later = this.states.filter((one) => one.logLength > since.logLength);
    const index = later.findIndex(({ world }) => !isTrue(world, fact));
    const actions = later.slice(0, index + 1).flatMap(({ action }) => action ?? []);
    // A correction can take effect only with a later repair, such as that of the other power source.
    const suspects = [
      ...actions.slice(-MAX_SUSPECTS).filter(isRepairCall),
      ...actions.filter((one) => !isRepairCall(one)).slice(-MAX_SUSPECTS),
    ];
    return suspects
      .toReversed()
      .map(({ seq }) => ({ kind: 'fixed', fact, moment: toMoment(later[index] as State), seqs: [seq] }));
  }
}

export const holds = (fact: Fact, moment: Moment): readonly Claim[] => [
  { kind: 'holds', fact, moment: toMoment(moment) },
];
