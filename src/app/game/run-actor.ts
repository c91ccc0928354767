import { type ActorRefFrom, createActor, waitFor } from 'xstate';
import type { AppServices } from '../platform/services.ts';
import { blockedEditStore } from '../shell/blocked-edit-notice.tsx';
import { createBrowserLockHost } from './browser-lock.ts';
import type { Game } from './game.ts';
import { type LockHost, RunLocks } from './run-locks.ts';
import { runMachine } from './run-machine.ts';
import type { AnyRequest } from './run-request.ts';
import type { RunId } from './run-storage.ts';

export type RunActor = ActorRefFrom<typeof runMachine>;

export function startRunActor(services: AppServices, host: LockHost): RunActor {
  const locks = new RunLocks(host);
  const actor = createActor(runMachine, { input: { services, locks } }).start();
  locks.onWanted((isUrgent) => actor.send({ type: 'lockWanted', isUrgent }));
  return actor;
}

const actors = new WeakMap<AppServices, RunActor>();

/** Returns the tab's run actor. It starts on first use, so that the title page does not have to load it. */
export function getRunActor(services: AppServices): RunActor {
  const actor = actors.get(services) ?? startRunActor(services, createBrowserLockHost());
  actors.set(services, actor);
  return actor;
}

/** Returns the game that is open, whether or not a screen shows it. */
export function findOpenGame(services: AppServices): Game | null {
  return getRunActor(services).getSnapshot().context.open?.game ?? null;
}

/**
 * Saves and closes the open game, takes `run` from any other tab, and calls `work` before another game can open.
 * A screen that is showing a run then opens it again. If the other tab keeps the run, tells the user and rejects.
 */
export function editRun(
  actor: RunActor,
  run: RunId | null,
  work = async (): Promise<void> => {},
): Promise<void> {
  return new Promise((onDone, onError) => {
    const onBlocked = () => {
      blockedEditStore.set(true);
      onError(new Error(`Another tab has not released ${run?.key}`));
    };
    actor.send({ type: 'edit', edit: { run, work, onDone, onError, onBlocked } });
  });
}

/** Saves and closes the open game, if any. */
export function closeGame(services: AppServices): Promise<void> {
  return editRun(getRunActor(services), null);
}

/** Opens a run before its screen appears. The screen's request must be able to reuse the game. */
export async function openInAdvance(services: AppServices, request: AnyRequest): Promise<void> {
  const actor = getRunActor(services);
  actor.send({ type: 'open', request });
  await waitFor(
    actor,
    (state) =>
      state.context.request !== request ||
      state.matches('playing') ||
      state.matches('refused') ||
      state.matches({ locking: 'inOtherTab' }),
  );
  actor.send({ type: 'leave', request });
}
