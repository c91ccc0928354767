import { type CommandResult, rejectedResult } from '#domain';
import type { Session } from '#session';

/** Returns a view of a session in which some methods are replaced. The session itself is unchanged. */
export function wrapSession(session: Session, overrides: Partial<Session>): Session {
  return {
    level: session.level,
    seed: session.seed,
    base: session.base,
    savedHistory: session.savedHistory,
    workspace: session.workspace,
    frame: () => session.frame(),
    subscribe: (listener) => session.subscribe(listener),
    onEngineError: (listener) => session.onEngineError(listener),
    query: (command) => session.query(command),
    submit: (command, actor) => session.submit(command, actor),
    advanceTo: (at) => session.advanceTo(at),
    nextEventAt: () => session.nextEventAt(),
    log: () => session.log(),
    deeds: () => session.deeds(),
    takeBack: (seq) => session.takeBack(seq),
    rewindTo: (at) => session.rewindTo(at),
    takenBack: () => session.takenBack(),
    hash: () => session.hash(),
    worldAt: (...moment) => session.worldAt(...moment),
    report: () => session.report(),
    save: () => session.save(),
    fork: (...moment) => session.fork(...moment),
    ...overrides,
  };
}

/** Rejects a command from an instructor who does not control the desk. */
export const rejectObserver = (): CommandResult => rejectedResult('command.readOnly');
