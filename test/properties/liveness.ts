import fc from 'fast-check';
import {
  type Command,
  checkInvariants,
  computerState,
  drainUntil,
  executeCommand,
  nextEventAt,
  queryCommand,
  rows,
  type World,
} from '#domain';
import { ms } from '#kernel';
import { type FaultOnTarget, faultsFor } from '../../src/domain/run/faults/possible-faults.ts';
import { livenessLab, withSeed } from './liveness-lab.ts';
import { FailureWatch, judgeRest, type Reason } from './why-not-online.ts';

/**
 * A disruption whose target is resolved later against the world. It uses indexes so that fast-check can
 * shrink it.
 */
interface Mishap {
  readonly what: 'fault' | 'offline' | 'fail' | 'move' | 'pause';
  readonly pick: number;
  readonly waitMs: number;
}

const BOOT_MS = 600_000;
const REST_MS = 2 * 3_600_000;
const HAND_MS = 10_000;

/** One trial, which disrupts a cluster, repairs it and waits for it to settle. */
class Trial {
  world: World;
  readonly deeds: string[] = [];
  readonly watch = new FailureWatch();
  readonly #start: World;
  readonly #faults: FaultOnTarget[] = [];

  constructor(start: World) {
    this.world = start;
    this.#start = start;
  }

  suffer({ what, pick, waitMs }: Mishap): void {
    if (what === 'fault') {
      const fault = faultAt(this.world, pick);
      if (fault !== undefined && this.#submit({ type: 'injectFault', ...fault })) this.#faults.push(fault);
    } else {
      const commands = humanDeeds(this.world, what);
      const command = commands[pick % commands.length];
      if (command !== undefined) this.#submit(command);
    }
    this.#advance(waitMs);
  }

  /**
   * Replaces failed parts, restores the cabling, turns on all nodes, starts their services and resumes paused
   * nodes.
   */
  mend(): void {
    for (const fault of this.#faults) this.#submit({ type: 'healFault', ...fault });
    for (const { cableKind, from, to } of rows(this.#start, 'cable'))
      if (!rows(this.world, 'cable').some((cable) => cable.from === from && cable.to === to))
        this.#submit({ type: 'connectCable', cableKind, from, to });
    this.#advance(HAND_MS);
    for (const { id, name } of rows(this.world, 'node'))
      if (computerState(this.world, id) === 'hung') this.#submit({ type: 'holdPowerButton', device: name });
    this.#advance(HAND_MS);
    this.#recover();
    for (const { id, name } of rows(this.world, 'node'))
      if (computerState(this.world, id) === 'off') this.#submit({ type: 'pressPowerButton', device: name });
    this.#advance(BOOT_MS);
    for (const { name } of rows(this.world, 'node')) {
      this.#submit({ type: 'startClusterService', node: name });
      this.#submit({ type: 'resumeNode', node: name });
    }
    this.#advance(REST_MS);
  }

  /** Replaces each failed system disk and restores the backup that was taken before the trial. */
  #recover(): void {
    const broken = rows(this.world, 'node').filter(({ systemDisk }) => systemDisk !== undefined);
    if (broken.length === 0) return;
    for (const { name } of broken) {
      this.#submit({ type: 'holdPowerButton', device: name });
      this.#submit({ type: 'replaceSystemDisk', node: name });
      this.#submit({ type: 'pressPowerButton', device: name });
      this.#submit({ type: 'restoreNode', node: name, floppy: 1, media: 1 });
    }
    this.#advance(this.world.timing.restoreNodeMs);
  }

  #submit(command: Command): boolean {
    if (!queryCommand(this.world, command).ok) return false;
    this.deeds.push(`${this.world.now} ${JSON.stringify(command)}`);
    const envelope = { seq: 1, at: this.world.now, actor: 'trainee:random' as const, command };
    this.#observe(executeCommand(this.world, envelope).world);
    return true;
  }

  #advance(waitMs: number): void {
    const until = ms(this.world.now + waitMs);
    for (let at = nextEventAt(this.world); at !== null && at <= until; at = nextEventAt(this.world))
      this.#observe(drainUntil(this.world, at));
    this.world = drainUntil(this.world, until);
  }

  #observe(next: World): void {
    this.world = next;
    this.watch.look(next);
  }
}

/** Picks the fault kind before the target, so that kinds with many targets are not overrepresented. */
function faultAt(world: World, pick: number): FaultOnTarget | undefined {
  const faults = faultsFor(world);
  const kinds = [...new Set(faults.map(({ fault }) => fault))];
  const targets = faults.filter(({ fault }) => fault === kinds[pick % kinds.length]);
  return targets[Math.floor(pick / kinds.length) % targets.length];
}

/**
 * Lists administrator commands that either do not affect recovery or are a valid reason for staying offline.
 */
function humanDeeds(world: World, what: Exclude<Mishap['what'], 'fault'>): readonly Command[] {
  const groups = rows(world, 'group').map(({ name }) => name);
  if (what === 'offline') return groups.map((group) => ({ type: 'offlineGroup', group }));
  if (what === 'move') return groups.map((group) => ({ type: 'moveGroup', group, to: '' }));
  if (what === 'pause') return rows(world, 'node').map(({ name }) => ({ type: 'pauseNode', node: name }));
  return rows(world, 'resource').map(({ name }) => ({ type: 'failResource', resource: name }));
}

const mishap: fc.Arbitrary<Mishap> = fc.record({
  what: fc.oneof(
    { weight: 8, arbitrary: fc.constant('fault' as const) },
    { weight: 3, arbitrary: fc.constant('fail' as const) },
    { weight: 1, arbitrary: fc.constantFrom('offline' as const, 'move' as const, 'pause' as const) },
  ),
  pick: fc.nat(9_999),
  waitMs: fc.oneof(
    { weight: 2, arbitrary: fc.integer({ min: 0, max: 5_000 }) },
    { weight: 3, arbitrary: fc.integer({ min: 5_000, max: 60_000 }) },
    { weight: 1, arbitrary: fc.integer({ min: 60_000, max: 300_000 }) },
  ),
});

/** Counts the trials, those that recovered fully (`whole`), and the occurrences of each reason. */
export interface LivenessTally {
  readonly runs: number;
  readonly whole: number;
  readonly reasons: Readonly<Partial<Record<Reason, number>>>;
}

/** Runs `count` trials. On failure, reports the unexplained states and the commands that caused them. */
export function runLiveness(count: number, seed: number): LivenessTally {
  const reasons: Partial<Record<Reason, number>> = {};
  let runs = 0;
  let whole = 0;
  fc.assert(
    fc.property(
      fc.integer({ min: 2, max: 5 }),
      fc.nat(0xffff_ffff),
      fc.array(mishap, { minLength: 1, maxLength: 6, size: 'max' }),
      (nodes, luck, mishaps) => {
        const trial = new Trial(withSeed(livenessLab(nodes), luck));
        for (const one of mishaps) trial.suffer(one);
        trial.mend();
        const { unexplained, reasons: met } = judgeRest(trial.world, trial.watch);
        const wrong = [...unexplained, ...checkInvariants(trial.world)];
        if (wrong.length > 0)
          throw new Error(`Unexplained state: ${wrong.join('; ')}\nafter\n${trial.deeds.join('\n')}`);
        runs += 1;
        if (met.length === 0) whole += 1;
        for (const reason of new Set(met)) reasons[reason] = (reasons[reason] ?? 0) + 1;
      },
    ),
    { numRuns: count, seed },
  );
  return { runs, whole, reasons };
}
