import { type Command, pinFaults, remedyOf, type Strike, sameTarget, standsWeak, type World } from '#domain';
import { type Actor, canonical, type Envelope, ms } from '#kernel';
import { bareStage } from '../play-script.ts';
import type { Stage } from '../script-runner.ts';
import type { Session } from '../session-types.ts';
import type { StoodWeakness } from './spared-types.ts';

/**
 * During this period, a fix that cannot be applied yet is retried after every event. Later, it is retried at
 * a fixed interval.
 */
const EAGER_FOR_MS = 600_000;
const AGAIN_AFTER_MS = 60_000;

/** The simulation in which a run is replayed: a plain world, or a session that the trainee can continue. */
export interface Again extends Omit<Stage, 'submit'> {
  submit(command: Command, actor: Actor): unknown;
}

/** Fixes weaknesses as soon as they arise, using ordinary administrator commands. */
class Mender {
  private open: readonly StoodWeakness[];
  private readonly given = new Set<string>();
  private readonly stage: Again;

  constructor(stage: Again, wanted: readonly StoodWeakness[]) {
    this.stage = stage;
    this.open = wanted;
  }

  /** Advances to `at`, applying fixes as they become possible. */
  passTo(at: number): void {
    this.mend();
    for (let next = this.next(); next < at; next = this.next()) {
      this.stage.advanceTo(ms(next));
      this.mend();
    }
    this.stage.advanceTo(ms(at));
    this.mend();
  }

  /** Returns the next time at which to attempt a fix. */
  private next(): number {
    const { now } = this.stage.world();
    const soon = this.stage.nextEventAt() ?? Number.POSITIVE_INFINITY;
    return Math.min(
      ...this.open.map(({ since }) => {
        if (since > now) return since;
        return now - since < EAGER_FOR_MS ? Math.min(soon, now + AGAIN_AFTER_MS) : now + AGAIN_AFTER_MS;
      }),
    );
  }

  private mend(): void {
    for (const one of this.open) {
      if (one.since > this.stage.world().now) continue;
      if (standsWeak(this.stage.world(), one)) this.remedy(one);
      if (!standsWeak(this.stage.world(), one)) this.open = this.open.filter((other) => other !== one);
    }
  }

  private remedy(one: StoodWeakness): void {
    for (const command of remedyOf(this.stage.world(), one)) {
      const key = canonical(command);
      if (this.given.has(key) || !this.stage.query(command).ok) continue;
      this.given.add(key);
      this.stage.submit(command, 'script');
    }
  }
}

/**
 * Replays the log entries after the target's current time up to `until`, while fixing the given weaknesses.
 * Commands that are now rejected are skipped.
 */
export function liveAgain(
  stage: Again,
  log: readonly Envelope<Command>[],
  mended: readonly StoodWeakness[],
  until: number,
): void {
  const from = stage.world().now;
  const mender = new Mender(stage, mended);
  for (const { at, command, actor } of log) {
    if (at <= from || at > until) continue;
    mender.passTo(at);
    if (stage.query(command).ok) stage.submit(command, actor);
  }
  mender.passTo(until);
}

/** Returns the time and target of each fault that occurred. */
const strikesOf = ({ events }: World): readonly Strike[] =>
  events.flatMap(({ type, at, data }) =>
    type === 'fault.struck' ? [{ fault: data.fault, at, hit: data.hit }] : [],
  );

/** Pins an injected fault to its original target, even if a different node now hosts the EVS. */
function pinned({ events }: World, envelope: Envelope<Command>): Envelope<Command> {
  const { command, at } = envelope;
  if (command.type !== 'injectFault') return envelope;
  const strike = events.find(
    (event) => event.type === 'fault.struck' && event.at === at && event.data.faultKind === command.fault,
  );
  if (strike?.type !== 'fault.struck') return envelope;
  return { ...envelope, command: { ...command, target: sameTarget(command.target, strike.data.hit) } };
}

/** Returns the time at which the earliest of these weaknesses arose. */
export const firstOf = (mended: readonly StoodWeakness[]): number =>
  Math.min(...mended.map(({ since }) => since));

/**
 * Returns the final world as it would have been if these weaknesses had been fixed when they arose. The
 * trainee's commands and the faults' targets and times are unchanged.
 */
export function playMended(session: Session, mended: readonly StoodWeakness[]): World {
  const end = session.frame().world;
  const start = session.worldAt(ms(firstOf(mended)));
  // Remove the objectives so that the replay cannot end before the original run did.
  const goal = { ...start.goal, objectives: [], outcome: 'running', endedAt: null } as const;
  const stage = bareStage(pinFaults({ ...start, goal }, strikesOf(end)));
  liveAgain(
    stage,
    session.log().map((envelope) => pinned(end, envelope)),
    mended,
    end.now,
  );
  return stage.world();
}
