import { advanceWorldTo, type Command, type CommandResult, executeCommand, type World } from '#domain';
import { findEvsByName, rows } from '#domain/selectors';
import { ms } from '#kernel';
import type { LabDefinition } from '#scenarios';
import { buildGivenWorld } from './given-world.ts';

export const mailboxStore = {
  node: 'A',
  server: 'EVS1',
  storageGroup: 'First Storage Group',
  store: 'Mailbox Store (EVS1)',
} as const;

type GivenEvs = NonNullable<LabDefinition['given']['evs']>[number];

/** Builds a two-node cluster at 09:00 on Monday whose EVS has a log drive and growing logs. */
export function buildDatabaseWorld(evs: Partial<GivenEvs> = {}): World {
  const given = {
    nodes: ['A', 'B'],
    servicePack: 1 as const,
    evs: [{ name: 'EVS1', owner: 'A', logDrive: '10GB', ...evs }],
  };
  return buildGivenWorld(given);
}

/** Runs commands against a world and lets time pass. */
export class DatabaseLab {
  world: World;

  constructor(world: World = buildDatabaseWorld()) {
    this.world = world;
  }

  get evs() {
    const evs = findEvsByName(this.world, 'EVS1');
    if (evs === undefined) throw new Error('EVS1 does not exist');
    return evs;
  }

  attempt(command: Command): CommandResult {
    const { world, verdict } = executeCommand(this.world, {
      seq: this.world.seq,
      at: this.world.now,
      actor: 'script',
      command,
    });
    this.world = world;
    return verdict;
  }

  /** Runs commands that must be accepted, and waits for each job that they start. */
  run(...commands: readonly Command[]): this {
    for (const command of commands) {
      const result = this.attempt(command);
      if (!result.ok) throw new Error(`${command.type} was rejected: ${result.reason}`);
      const ends = rows(this.world, 'job').flatMap(({ state, endsAt }) =>
        state === 'running' ? [endsAt] : [],
      );
      this.wait(Math.max(this.world.now, ...ends) - this.world.now);
    }
    return this;
  }

  wait(durationMs: number): this {
    this.world = advanceWorldTo(this.world, ms(this.world.now + durationMs));
    return this;
  }
}
