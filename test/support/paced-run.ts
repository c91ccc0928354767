import { getLevelDisclosure } from '#cluster-view';
import type { World } from '#domain';
import { faultIdStartedBy, isWrappingUp, listRunningCopies, SHORT_WAIT_MS } from '#domain/selectors';
import { ms } from '#kernel';
import type { CompiledScriptStep } from '#levels';
import {
  createPacer,
  getScriptWaits,
  hasUnresolvedPlaceholders,
  type Pacer,
  resolvePlaceholders,
  type Session,
  type SkipPlan,
} from '#session';
import { createPacerHost } from '../../src/app/game/pacer-host.ts';

/** The real time of one frame. It is the longest that the pacer accepts. */
const FRAME_MS = 250;

export interface PacedRun {
  readonly session: Session;
  readonly pacer: Pacer;
  world(): World;
  /** Draws one frame. */
  frame(): void;
  /** Presses the skip control, confirms any question, and waits until the skip has ended. */
  skip(plan?: SkipPlan): void;
  /** The real time that has passed. */
  realMs(): number;
}

/** Paces a session as the rack room does, with a clock that advances only in `frame`. */
export function startPacedRun(session: Session): PacedRun {
  let now = 0;
  let pending: (() => void) | null = null;
  const pacer = createPacer(session, {
    ...createPacerHost(session.level, getLevelDisclosure(session.level, false), () => false),
    scriptWaits: getScriptWaits(session),
    now: () => now,
    schedule(callback) {
      pending = callback;
      return () => {
        pending = null;
      };
    },
  });
  const frame = () => {
    const callback = pending;
    pending = null;
    now += FRAME_MS;
    callback?.();
  };
  pacer.open();
  return {
    session,
    pacer,
    frame,
    world: () => session.frame().world,
    realMs: () => now,
    skip(plan) {
      pacer.skip(plan);
      pacer.answer(true);
      while (pacer.pace() === 'nextEvent') frame();
    },
  };
}

/** A time during which the trainee could not continue. */
export interface Wait {
  readonly step: number;
  readonly lengthMs: number;
  readonly skips: readonly { readonly plan: SkipPlan; readonly end: string; readonly wasIdle: boolean }[];
}

/** A trainee skips when the clock has stopped, or when it runs in real time toward something distant. */
function wantsSkip({ pacer, world }: PacedRun, since: number): boolean {
  if (pacer.pace() !== 1) return pacer.pace() === 'paused';
  const { destination } = pacer.planSkip();
  const { now } = world();
  return destination.kind === 'work'
    ? destination.work.endsAt - now > SHORT_WAIT_MS
    : now - since > SHORT_WAIT_MS;
}

/** Plays a script as a trainee who leaves the clock alone for as long as possible. `visit` sees each frame. */
export function followScript(
  run: PacedRun,
  script: readonly CompiledScriptStep[],
  visit: () => void,
): readonly Wait[] {
  const { session, pacer, world } = run;
  const waits: Wait[] = [];
  const waitFor = (step: number, isDone: () => boolean) => {
    const from = world().now;
    const skips: Wait['skips'][number][] = [];
    let [since, wasIdle] = [from, false];
    const stop = pacer.onSkipped(({ plan, end }) => skips.push({ plan, end, wasIdle }));
    while (world().goal.outcome === 'running' && !isDone() && skips.length < 20) {
      wasIdle = pacer.pace() === 'paused';
      if (wantsSkip(run, since)) {
        run.skip();
        since = world().now;
      } else run.frame();
      visit();
    }
    stop();
    if (world().now > from) waits.push({ step, lengthMs: world().now - from, skips });
  };
  for (const [index, step] of script.entries()) {
    const getCommand = () => resolvePlaceholders(world(), step.command);
    const hasStruck = () =>
      world().events.some((event) => faultIdStartedBy(event) === `fault:${step.untilFault}`);
    if (step.untilFault !== undefined) waitFor(index, hasStruck);
    // A fixed wait covers work in progress, and the rest of it is thinking time.
    const until = world().now + step.waitMs;
    waitFor(index, () => world().now >= until || pacer.planSkip().destination.kind !== 'work');
    if (world().goal.outcome === 'running') session.advanceTo(ms(until));
    waitFor(index, () =>
      world().goal.objectives.every(({ id, metAt }) => id !== step.untilObjective || metAt !== null),
    );
    waitFor(index, () => !hasUnresolvedPlaceholders(getCommand()) && session.query(getCommand()).ok);
    session.submit(getCommand());
    waitFor(index, () => listRunningCopies(world()).length === 0);
  }
  waitFor(script.length, () => isWrappingUp(world()));
  return waits;
}
