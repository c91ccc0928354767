import { useCallback, useEffect, useMemo, useSyncExternalStore } from 'react';
import type { SnapshotFrom } from 'xstate';
import type { Game } from './game.ts';
import { getPermissions } from './modes.ts';
import { editRun, type RunActor } from './run-actor.ts';
import type { Failure } from './run-machine.ts';
import type { AnyRequest, Refusal, RunControls, RunRequest, SaveProblem } from './run-request.ts';
import { openRunStorage } from './run-storage.ts';

export type RunStatus<Reason extends Refusal, Details> =
  | { readonly state: 'loading' }
  /** `isBlocked` means that the other tab has not complied with a takeover. */
  | { readonly state: 'inOtherTab'; readonly isBlocked: boolean }
  | { readonly state: 'refused'; readonly refusal: Reason | SaveProblem }
  | { readonly state: 'playing'; readonly game: Game; readonly details: Details };

export interface RunActions<Reason extends Refusal> extends RunControls<Reason> {
  /** Discards the run as its mode defines, and starts over. */
  restart(): void;
  /** Makes the tab that has the run hand it over. */
  takeOver(): void;
}

function readStatus(snapshot: SnapshotFrom<RunActor>, request: AnyRequest): RunStatus<Refusal, unknown> {
  const { open, refusal } = snapshot.context;
  const isCurrent = snapshot.context.request === request;
  if (snapshot.matches('playing') && open !== null && (isCurrent || request.canReuse?.(open.game)))
    return { state: 'playing', game: open.game, details: open.setup };
  if (!isCurrent) return { state: 'loading' };
  if (snapshot.matches('locking') && !snapshot.matches({ locking: 'requested' }))
    return { state: 'inOtherTab', isBlocked: snapshot.matches({ locking: 'blocked' }) };
  if (refusal?.kind === 'failure') throw (refusal as Failure).error;
  return refusal === null ? { state: 'loading' } : { state: 'refused', refusal };
}

/** Discards a run as its mode defines. If a screen is showing the run, it starts over. */
export function restartRun(actor: RunActor, request: AnyRequest): Promise<void> {
  const { services, open } = actor.getSnapshot().context;
  const own = open?.game.key === request.key ? open.setup.discard : undefined;
  return editRun(actor, request, own ?? openRunStorage(services.storage, request).discard);
}

function bindActions(actor: RunActor, request: AnyRequest): RunActions<Refusal> {
  // A late callback from a screen that is gone must not affect the next run.
  const isCurrent = () => actor.getSnapshot().context.request === request;
  const send: RunActor['send'] = (event) => isCurrent() && actor.send(event);
  return {
    reopen: () => send({ type: 'reopen' }),
    end: (refusal) => send({ type: 'refuse', refusal }),
    takeOver: () => send({ type: 'takeOver' }),
    restart() {
      if (isCurrent() && getPermissions(request.mode).restart) void restartRun(actor, request);
    },
  };
}

/**
 * Asks for a run while the component is mounted. A new `request` object opens the run again, so memoize it.
 * An unexpected error is rethrown to the nearest error boundary.
 */
export function useRun<Reason extends Refusal, Details>(
  actor: RunActor,
  request: RunRequest<Reason, Details>,
): readonly [RunStatus<Reason, Details>, RunActions<Reason>] {
  const subscribe = useCallback((listener: () => void) => actor.subscribe(listener).unsubscribe, [actor]);
  const actions = useMemo(() => bindActions(actor, request), [actor, request]);
  const snapshot = useSyncExternalStore(subscribe, () => actor.getSnapshot());
  useEffect(() => {
    actor.send({ type: 'open', request });
    return () => actor.send({ type: 'leave', request });
  }, [actor, request]);
  // The refusal and the details come from this request's `restore`.
  return [readStatus(snapshot, request) as RunStatus<Reason, Details>, actions];
}
