import { publicRoutes } from '#api';
import type { KeyHold, KeySet } from '#exam';
import { apiRequest } from '../../platform/api/api-request.ts';
import { usePolling } from '../../platform/api/use-polling.ts';
import { isFromClassServer } from '../../platform/routes/page-host.ts';

const POLL_MS = 10_000;

const requestHolds = () => apiRequest(publicRoutes.getKeyHolds());
let pending: ReturnType<typeof requestHolds> | null = null;

/** A review asks once for each of its questions, so simultaneous callers share a request. */
function fetchHolds() {
  pending ??= requestHolds().finally(() => {
    pending = null;
  });
  return pending;
}

/**
 * Returns why the class server withholds a set of answer keys, null if it does not, or undefined until it has answered.
 * Ask before importing the keys, because a browser does not request a module again after it was refused.
 */
export function useKeyHold(set: KeySet): KeyHold | null | undefined {
  const canBeHeld = isFromClassServer();
  const load = async (previous: KeyHold | null = null) => {
    if (!canBeHeld) return null;
    const holds = await fetchHolds();
    return holds.ok ? holds.value[set] : previous;
  };
  const { data } = usePolling<KeyHold | null>(set, load, canBeHeld ? POLL_MS : 0);
  return canBeHeld ? data : null;
}
