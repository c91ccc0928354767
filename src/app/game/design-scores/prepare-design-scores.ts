import { getLevelActivity, type Session } from '#session';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';

/**
 * Resolves when `report()`, `save()` and `reportAsItStands` no longer have to test a challenge's design on the
 * main thread. It never rejects: if the worker cannot run, those calls still produce the result themselves.
 */
export async function prepareDesignScores(storage: KeyValueStore, session: Session): Promise<void> {
  if (getLevelActivity(session.level).score !== 'design') return;
  const tests = await import('./design-tests.ts').catch(() => null);
  if (tests === null) return;
  // The trainee can test or submit a different design in the meantime.
  let prepared: unknown;
  for (
    let next = tests.findGradedDesign(session);
    next && next !== prepared;
    next = tests.findGradedDesign(session)
  ) {
    await tests.loadDesignScores(storage, session.level, next).catch(() => null);
    prepared = next;
  }
}
