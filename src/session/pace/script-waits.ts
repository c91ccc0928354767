import type { Session } from '../session-types.ts';

/** Tracks the console scripts that are sleeping. The engine knows nothing of them, but they need the clock. */
export class ScriptWaits {
  private readonly scripts = new Map<object, number>();
  private readonly listeners = new Set<() => void>();

  /** Receives the log entries that a script has submitted after a wait. They belong to the action that started it. */
  onContinued: (seqs: readonly number[]) => void = () => {};

  get isWaiting(): boolean {
    return this.scripts.size > 0;
  }

  /** Returns the next time at which a script wakes, which the clock must not jump over. */
  findWakeTime(now: number): number {
    return Math.min(...[...this.scripts.values()].filter((at) => at > now));
  }

  /** `wakeAt` is null if the script is not sleeping. */
  set(script: object, wakeAt: number | null): void {
    if (wakeAt === (this.scripts.get(script) ?? null)) return;
    if (wakeAt === null) this.scripts.delete(script);
    else this.scripts.set(script, wakeAt);
    for (const listener of this.listeners) listener();
  }

  subscribe(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
}

const waitsBySession = new WeakMap<Session, ScriptWaits>();

export function getScriptWaits(session: Session): ScriptWaits {
  const waits = waitsBySession.get(session) ?? new ScriptWaits();
  waitsBySession.set(session, waits);
  return waits;
}
