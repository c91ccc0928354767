import type { World } from '#domain';
import { serializeCanonical } from '#kernel';
import { followPlan, type HelpPlan, isFollowedExactly, type NextStep } from '#session';
import type { ReadableStore } from '../../platform/store/external-store.ts';
import type { Game } from '../game.ts';
import { modes } from '../modes.ts';
import { findFocus, getHintRequests } from './hint-requests.ts';
import { createPlanner, type Planner } from './planner.ts';

/** The delay after a change, which lets the commands of one button press arrive together. */
const DELAY_MS = 50;
/** How long the worker stays after the last listener, because a dialog box can hide the coach briefly. */
const IDLE_MS = 30_000;

const WAIT: NextStep = { kind: 'wait', until: null };

/** Help's next step for a game, or null while Help is looking. It searches only while it has a listener. */
class Advisor implements ReadableStore<NextStep | null> {
  private readonly game: Game;
  private readonly planner: Planner;
  private readonly listeners = new Set<() => void>();
  /** The latest plan, and the world and objective for which it was requested. */
  private latest: { readonly plan: HelpPlan; readonly world: World; readonly focus: string | null } | null =
    null;
  private cached: { readonly world: World; readonly plan: unknown; readonly step: NextStep | null } | null =
    null;
  private isSearching = false;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private subscriptions: readonly (() => void)[] = [];

  constructor(game: Game, planner: Planner) {
    this.game = game;
    this.planner = planner;
  }

  get = (): NextStep | null => {
    const { cached, latest } = this;
    const { world } = this.game.session.frame();
    if (latest !== null && ![latest.focus, null].includes(findFocus(this.game))) return null;
    if (cached?.world === world && cached.plan === latest?.plan) return cached.step;
    const found = world.goal.outcome === 'running' ? this.follow(world) : ({ kind: 'none' } as const);
    const step =
      cached && serializeCanonical(cached.step) === serializeCanonical(found) ? cached.step : found;
    this.cached = { world, plan: latest?.plan, step };
    return step;
  };

  subscribe = (listener: () => void): (() => void) => {
    const { session, pacer } = this.game;
    if (this.listeners.size === 0) {
      this.subscriptions = [
        session.subscribe(this.scheduleUpdate),
        pacer.subscribe(this.scheduleUpdate),
        getHintRequests(this.game).focus.subscribe(this.scheduleUpdate),
      ];
      this.setTimer(this.update, 0);
    }
    this.listeners.add(listener);
    return () => {
      this.listeners.delete(listener);
      if (this.listeners.size > 0) return;
      for (const unsubscribe of this.subscriptions) unsubscribe();
      this.setTimer(() => {
        this.planner.stop();
        this.isSearching = false;
      }, IDLE_MS);
    };
  };

  /** Searching the same world again would give the same plan. */
  private follow(world: World): NextStep | null {
    const { latest } = this;
    return latest && (followPlan(this.game.session, latest.plan) ?? (latest.world === world ? WAIT : null));
  }

  private setTimer(callback: () => void, delayMs: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.timer = undefined;
      callback();
    }, delayMs);
  }

  private scheduleUpdate = (): void => {
    if (this.timer === undefined && this.listeners.size > 0) this.setTimer(this.update, DELAY_MS);
  };

  private update = (): void => {
    const { session, pacer } = this.game;
    const step = this.get();
    // A step that was taken with other values stays on the plan while Help checks that it is as good.
    const isCurrent = step !== null && (this.latest === null || isFollowedExactly(session, this.latest.plan));
    const isSettled = isCurrent || session.frame().world.goal.outcome !== 'running';
    if (!isSettled && !this.isSearching && pacer.pace() !== 'nextEvent') void this.search();
    for (const listener of [...this.listeners]) listener();
  };

  private async search(): Promise<void> {
    const { session, mode, isLed, undoHistory } = this.game;
    const { world } = session.frame();
    const focus = findFocus(this.game);
    this.isSearching = true;
    const canUndo = modes[mode].commands !== 'team' && !isLed.get();
    const plan = await this.planner.plan({
      canUndo,
      focus,
      joined: undoHistory.groupedCommandSeqs(),
      previous: this.latest?.plan ?? null,
    });
    this.latest = { plan, world, focus };
    this.isSearching = false;
    this.scheduleUpdate();
  }
}

const advisors = new WeakMap<Game, Advisor>();

export function getAdvisor(game: Game): ReadableStore<NextStep | null> {
  const advisor = advisors.get(game) ?? new Advisor(game, createPlanner(game.session));
  advisors.set(game, advisor);
  return advisor;
}
