import type { Seat, UngradedReason } from '#classroom';
import { apiRequest } from '../api/api-request.ts';
import { isFromClassServer } from '../routes/page-host.ts';
import type { KeyValueStore } from '../store/key-value-store.ts';
import { listSeats } from '../store/stored-seat.ts';
import { getLabOptions } from './lab-rules.ts';

/** Whether solo play would show something that a lab withholds. */
function withholdsHints({ settings }: Seat): boolean {
  const { hints, answerHint } = getLabOptions(settings);
  return !hints || (!answerHint && settings.isCase === true);
}

/**
 * Returns the PIN of a lab in which this browser has an unfinished attempt at a level without hints, or null. The
 * server must confirm that the attempt can still be graded, so that an old seat never blocks the level.
 */
export async function findRestrictedAttempt(storage: KeyValueStore, levelId: string): Promise<string | null> {
  if (!isFromClassServer()) return null;
  for (const [pin, { token, seat, run }] of await listSeats(storage)) {
    if (seat?.settings.levelId !== levelId || !withholdsHints(seat)) continue;
    if (run !== null && run.outcome !== 'running') continue;
    const response = await apiRequest<{ seat: Seat; notice?: UngradedReason }>('GET', 'seat', { token });
    if (response.ok && response.value.notice === undefined && withholdsHints(response.value.seat)) return pin;
  }
  return null;
}
