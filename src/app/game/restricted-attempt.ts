import { seatRoutes } from '#api';
import { getLabActivity, type Seat } from '#classroom';
import { apiRequest } from '../platform/api/api-request.ts';
import { isFromClassServer } from '../platform/routes/page-host.ts';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';
import { listSeats } from '../platform/store/stored-seat.ts';
import { getLabOptions, isGradedLab } from './lab-rules.ts';

/** Whether solo play would give away hints that a lab withholds or charges for. */
function restrictsHints({ settings }: Seat): boolean {
  const { hints, answerHint } = getLabOptions(settings);
  return !hints || (getLabActivity(settings).hasDiagnosis && (!answerHint || isGradedLab(settings)));
}

/**
 * Returns the PIN of a lab in which this browser has an unfinished attempt at a level with restricted hints, or null. The
 * server must confirm that the attempt can still be graded, so that an old seat never blocks the level.
 */
export async function findRestrictedAttempt(storage: KeyValueStore, levelId: string): Promise<string | null> {
  if (!isFromClassServer()) return null;
  for (const [pin, { token, seat, run }] of await listSeats(storage)) {
    if (seat?.settings.levelId !== levelId || !restrictsHints(seat)) continue;
    if (run !== null && run.outcome !== 'running') continue;
    const response = await apiRequest(seatRoutes.open(), { token });
    if (!response.ok || !('seat' in response.value)) continue;
    // A team's run is stored only on the server.
    if (seat.settings.teamSize !== undefined && response.value.isFinished) continue;
    if (response.value.notice === undefined && restrictsHints(response.value.seat)) return pin;
  }
  return null;
}
