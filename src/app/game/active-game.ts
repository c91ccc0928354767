// Adapts the run actor for the openers that do not use `GameScreen` yet.
import { waitFor } from 'xstate';
import { err, ok } from '#kernel';
import type { AppServices } from '../platform/services.ts';
import { createStore } from '../platform/store/external-store.ts';
import type { Game } from './game.ts';
import type { AnySetup } from './game-setup.ts';
import { getRunActor } from './run-actor.ts';
import { LOCK_TIMEOUT_MS } from './run-locks.ts';
import type { AnyRequest, SaveProblem } from './run-request.ts';
import { openRunStorage, type RunId } from './run-storage.ts';

export type OpenGameResult =
  | { readonly kind: 'game'; readonly game: Game }
  | { readonly kind: 'otherTab' }
  | SaveProblem;

/** The number of times this tab has regained a run from another tab. */
export const tabHandoverCount = createStore(0);

export const waitForRunLock = (services: AppServices, run: RunId): Promise<void> =>
  getRunActor(services)
    .getSnapshot()
    .context.locks.acquire(run.key, openRunStorage(services.storage, run).isStored);

export function acquireRunLock(services: AppServices, run: RunId): Promise<boolean> {
  const timeout = new Promise<boolean>((resolve) => setTimeout(() => resolve(false), LOCK_TIMEOUT_MS));
  return Promise.race([waitForRunLock(services, run).then(() => true), timeout]);
}

export async function activateSessionWithContext(
  services: AppServices,
  run: RunId,
  setup: AnySetup,
): Promise<Game> {
  const actor = getRunActor(services);
  let isUsed = false;
  const restore: AnyRequest['restore'] = async ({ cause }) => {
    if (cause === 'handover') tabHandoverCount.set(tabHandoverCount.get() + 1);
    if (isUsed) return err({ kind: 'closed' });
    isUsed = true;
    return ok(setup);
  };
  actor.send({ type: 'open', request: { ...run, restore } });
  const { context } = await waitFor(actor, (state) => state.context.open?.setup === setup);
  return context.open?.game as Game;
}
