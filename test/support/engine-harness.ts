import {
  advanceWorldTo,
  type Command,
  type CommandResult,
  createWorld,
  executeCommand,
  listInvariantViolations,
  nextEventAt,
  type World,
  type WorldSetup,
} from '#domain';
import { type CommandLogEntry, ms } from '#kernel';

/** Drives the engine without a session, checking the invariants after every command and event time. */
export class EngineHarness {
  world: World;
  readonly log: CommandLogEntry<Command>[] = [];

  constructor(setup: WorldSetup, seed = 1) {
    this.world = createWorld(setup, seed);
    this.check();
  }

  /** Executes a command at the current time and returns its result. */
  try(command: Command): CommandResult {
    const envelope: CommandLogEntry<Command> = {
      seq: this.log.length + 1,
      at: this.world.now,
      actor: 'trainee:test',
      command,
    };
    this.log.push(envelope);
    const { world, verdict } = executeCommand(this.world, envelope);
    this.world = world;
    this.check();
    return verdict;
  }

  /** Executes a command and throws if it is rejected. */
  do(command: Command): void {
    const result = this.try(command);
    if (!result.ok)
      throw new Error(
        `${JSON.stringify(command)} was rejected: ${result.reason} ${JSON.stringify(result.params)}`,
      );
  }

  /** Advances time event by event so that each intermediate state is checked. */
  wait(milliseconds: number): void {
    const until = ms(this.world.now + milliseconds);
    for (let at = nextEventAt(this.world); at !== null && at <= until; at = nextEventAt(this.world)) {
      this.world = advanceWorldTo(this.world, at);
      this.check();
    }
    this.world = advanceWorldTo(this.world, until);
  }

  /** Advances time until the condition is true and returns the elapsed time in ms. */
  waitUntil(condition: (world: World) => boolean, limitMs: number): number {
    const from = this.world.now;
    while (!condition(this.world)) {
      const at = nextEventAt(this.world);
      if (at === null || at > from + limitMs) throw new Error(`still waiting after ${limitMs} ms`);
      this.wait(at - this.world.now);
    }
    return this.world.now - from;
  }

  private check(): void {
    const violations = listInvariantViolations(this.world);
    if (violations.length > 0) throw new Error(`at ${this.world.now} ms: ${violations.join('; ')}`);
  }
}
