import type { Session } from '../session-types.ts';

/** Counts the console scripts that are sleeping. The engine knows nothing of them, but they need the clock. */
export class ScriptWaits {
  private readonly scripts = new Set<object>();
  private readonly listeners = new Set<() => void>();

  /** Receives the log entries that a script has submitted after a wait. They belong to the action that started it. */
  onContinued: (seqs: readonly number[]) => void = () => {};

  get isWaiting(): boolean {
    return this.scripts.size > 0;
  }

  set(script: object, isWaiting: boolean): void {
    if (isWaiting === this.scripts.has(script)) return;
    if (isWaiting) this.scripts.add(script);
    else this.scripts.delete(script);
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
