import {
  type Command,
  getRemedyCommands,
  hasWeakness,
  type PortId,
  pinFaultTarget,
  type World,
} from '#domain';
import {
  findCableAtPort,
  findComputerByDevice,
  findDeviceByName,
  isDeviceOn,
  lostUserMs,
  rows,
} from '#domain/selectors';
import { type Actor, type CommandLogEntry, ms, serializeCanonical } from '#kernel';
import { worldToScriptTarget } from '../play-script.ts';
import type { ScriptTarget } from '../script-runner.ts';
import type { Session } from '../session-types.ts';
import type { ExistingWeakness } from './counterfactual-types.ts';
import { findRedirectedFault, startReplay } from './replay-start.ts';
import { WorkBudget } from './work-budget.ts';

/**
 * For this long after a weakness arises, a fix that cannot be applied yet is retried after every event.
 * Later, it is retried at a fixed interval.
 */
const EAGER_RETRY_PERIOD_MS = 600_000;
const RETRY_INTERVAL_MS = 60_000;

/** The simulation in which a run is replayed: a plain world, or a session that the trainee can continue. */
export interface ReplayTarget extends Omit<ScriptTarget, 'submit'> {
  submit(command: Command, actor: Actor): unknown;
}

/** Finds a free outlet on the device that has this outlet. */
function findFreeOutlet(world: World, id: PortId): PortId | undefined {
  const port = world.entities.port[id];
  if (port?.portKind !== 'outlet') return undefined;
  return rows(world, 'port')
    .filter(({ device, portKind }) => device === port.device && portKind === 'outlet')
    .find((one) => findCableAtPort(world, one.id) === undefined)?.id;
}

/** Fixes weaknesses as soon as they arise, using ordinary administrator commands. */
class WeaknessFixer {
  private pending: readonly ExistingWeakness[];
  private readonly submitted = new Set<string>();
  private readonly takenPorts = new Set<PortId>();
  private readonly fixedPorts = new Set<PortId>();
  private readonly target: ReplayTarget;
  private readonly budget: WorkBudget;

  constructor(target: ReplayTarget, toFix: readonly ExistingWeakness[], budget: WorkBudget) {
    this.budget = budget;
    this.target = target;
    this.pending = toFix;
  }

  /** Advances to `at`, applying fixes as they become possible. */
  passTo(at: number): void {
    this.applyFixes();
    for (let next = this.nextAttemptAt(); next < at; next = this.nextAttemptAt()) {
      this.target.advanceTo(ms(next));
      this.applyFixes();
    }
    this.target.advanceTo(ms(at));
    this.applyFixes();
  }

  /** Moves the trainee's power cable to a free outlet of the same power source if a fix has taken its outlet. */
  withFreeOutlet(command: Command): Command {
    if (command.type !== 'connectCable') return command;
    const world = this.target.world();
    const redirect = (id: PortId) => (this.takenPorts.has(id) ? findFreeOutlet(world, id) : undefined) ?? id;
    return { ...command, from: redirect(command.from), to: redirect(command.to) };
  }

  /** Whether the trainee's own, later repair of a connection would unplug the cable that a fix has put there. */
  undoesFix(command: Command): boolean {
    return command.type === 'disconnectCable' && this.fixedPorts.has(command.port);
  }

  /** Returns the next time at which to attempt a fix. The clock of a run that has ended stands still. */
  private nextAttemptAt(): number {
    const { now, goal } = this.target.world();
    if (goal.outcome !== 'running') return Number.POSITIVE_INFINITY;
    const soon = this.target.nextEventAt() ?? Number.POSITIVE_INFINITY;
    return Math.min(
      ...this.pending.map(({ since }) => {
        if (since > now) return since;
        return now - since < EAGER_RETRY_PERIOD_MS
          ? Math.min(soon, now + RETRY_INTERVAL_MS)
          : now + RETRY_INTERVAL_MS;
      }),
    );
  }

  private applyFixes(): void {
    for (const weakness of this.pending) {
      if (weakness.since > this.target.world().now) continue;
      this.budget.spend('weaknessCheck');
      const isFixed = () => !hasWeakness(this.target.world(), weakness);
      if (isFixed() || (this.remedy(weakness) && isFixed()))
        this.pending = this.pending.filter((other) => other !== weakness);
    }
  }

  /** Returns whether it has issued a command. */
  private remedy(weakness: ExistingWeakness): boolean {
    const before = this.submitted.size;
    if (['singleFeed', 'singlePath'].includes(weakness.weakness)) this.budget.spend('cablingSearch');
    for (const command of getRemedyCommands(this.target.world(), weakness)) {
      const key = serializeCanonical(command);
      if (this.submitted.has(key) || !this.target.query(command).ok) continue;
      this.submitted.add(key);
      if (command.type === 'connectCable') {
        this.takenPorts.add(command.to);
        this.fixedPorts.add(command.from);
      }
      this.target.submit(command, 'script');
    }
    return this.submitted.size > before;
  }
}

/** Whether the trainee's press of a power button would turn off a node that a fix has already turned on. */
function wouldShutDown(world: World, command: Command, toFix: readonly ExistingWeakness[]): boolean {
  if (command.type !== 'pressPowerButton') return false;
  const device = findDeviceByName(world, command.device);
  const node = device && isDeviceOn(world, device.id) ? findComputerByDevice(world, device.id) : undefined;
  return toFix.some(
    ({ weakness, subject, since }) => weakness === 'nodeOff' && subject === node?.name && since <= world.now,
  );
}

/**
 * Replays the log entries after the target's current time up to `until`, while fixing the given weaknesses.
 * Commands that are now rejected are skipped.
 */
export function replayLogWithFixes(
  target: ReplayTarget,
  log: readonly CommandLogEntry<Command>[],
  toFix: readonly ExistingWeakness[],
  until: number,
  budget = new WorkBudget(),
): void {
  const from = target.world().now;
  const fixer = new WeaknessFixer(target, toFix, budget);
  for (const { at, actor, ...entry } of log) {
    if (at <= from || at > until) continue;
    fixer.passTo(at);
    budget.spend('command');
    const command = fixer.withFreeOutlet(entry.command);
    const isObsolete = fixer.undoesFix(command) || wouldShutDown(target.world(), command, toFix);
    if (!isObsolete && target.query(command).ok) target.submit(command, actor);
  }
  fixer.passTo(until);
}

/** Pins an injected fault to its original target, even if a different node now hosts the EVS. */
function pinInjectedFault({ events }: World, envelope: CommandLogEntry<Command>): CommandLogEntry<Command> {
  const { command, at } = envelope;
  if (command.type !== 'injectFault') return envelope;
  const strike = events.find(
    (event) => event.type === 'fault.struck' && event.at === at && event.data.faultKind === command.fault,
  );
  if (strike?.type !== 'fault.struck') return envelope;
  return { ...envelope, command: { ...command, target: pinFaultTarget(command.target, strike.data.hit) } };
}

/** Returns the time at which the earliest of these weaknesses arose. */
export const earliestWeaknessTime = (toFix: readonly ExistingWeakness[]): number =>
  Math.min(...toFix.map(({ since }) => since));

function replayUntil(
  session: Session,
  toFix: readonly ExistingWeakness[],
  until: number,
  pinsTargets: boolean,
  budget: WorkBudget,
): World {
  const end = session.frame().world;
  const start = session.worldAt(ms(earliestWeaknessTime(toFix)));
  const target = worldToScriptTarget(startReplay(start, end, [], pinsTargets), budget.visit);
  const log = session.log().map((envelope) => (pinsTargets ? pinInjectedFault(end, envelope) : envelope));
  replayLogWithFixes(target, log, toFix, until, budget);
  return target.world();
}

/**
 * Returns the final world as it would have been if these weaknesses had been fixed when they arose. The
 * trainee's commands and the faults' targets and times are unchanged.
 */
export const replayWithFixes = (
  session: Session,
  toFix: readonly ExistingWeakness[],
  budget = new WorkBudget(),
): World => replayUntil(session, toFix, session.frame().world.now, true, budget);

/**
 * Returns the downtime, in user-milliseconds, that a trainee who had fixed these weaknesses would have had. A fault
 * that targets the owner of a group follows it. The trainee's repairs then address the wrong node, so no more
 * than the actual downtime counts from that fault on.
 */
export function measureWithFixes(
  session: Session,
  toFix: readonly ExistingWeakness[],
  budget: WorkBudget,
): number {
  const end = session.frame().world;
  const replay = replayUntil(session, toFix, end.now, false, budget);
  const redirected = findRedirectedFault(replay, end);
  if (redirected === undefined) return lostUserMs(replay);
  const before = ms(redirected.at - 1);
  const actualRest = lostUserMs(end) - lostUserMs(session.worldAt(before));
  return Math.min(
    lostUserMs(replay),
    lostUserMs(replayUntil(session, toFix, before, false, budget)) + actualRest,
  );
}
