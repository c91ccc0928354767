import type { AttemptResult } from '#classroom';
import type { AttemptVerifier } from '../attempt-verifier.ts';
import type { ClassStore, ReportedDeskState } from '../store/class-store.ts';

/** A seat's attempts at a lab. */
export interface LabRecord {
  /** The number of the latest attempt, which may be in progress. */
  readonly attempt: number;
  /** The attempts that have ended, oldest first. */
  readonly attempts: readonly AttemptResult[];
  readonly isHandRaised?: true;
}

/** A connected desk reports its status every 10 seconds. */
const CONNECTED_MS = 30_000;

/**
 * Reads the records of one seat or of a whole lab, by seat ID. A seat without any progress is omitted. An
 * attempt is replayed only if its result is missing, for example because the server stopped too early.
 */
export async function readLabRecords(
  { store, attempts: verifier }: { readonly store: ClassStore; readonly attempts: AttemptVerifier },
  column: 'seat' | 'class',
  value: string,
): Promise<ReadonlyMap<string, LabRecord>> {
  const states = await store.database.all(
    `select seat, body, (select count(*) from past_states where past_states.seat = states.seat) as past
      from states where ${column} = $1`,
    value,
  );
  const results = await store.database.all(
    `select seat, body from attempt_results where seat in (select seat from states where ${column} = $1)
      order by attempt`,
    value,
  );
  const stored = new Map(states.map((row): [unknown, AttemptResult[]] => [row['seat'], []]));
  for (const row of results) stored.get(row['seat'])?.push(JSON.parse(String(row['body'])) as AttemptResult);
  const records = states.map(async (row): Promise<[string, LabRecord]> => {
    const id = String(row['seat']);
    const state = JSON.parse(String(row['body'])) as ReportedDeskState;
    const { attempt, isFinished = false } = state;
    const isAsking = state.isHandRaised && Date.now() - state.heard < CONNECTED_MS;
    const status = { attempt, ...(isAsking ? { isHandRaised: true as const } : {}) };
    const attempts = stored.get(id) ?? [];
    const isIncomplete = attempts.length < Number(row['past']) + Number(isFinished);
    const seat = isIncomplete ? await store.seatBy('id', id) : null;
    if (seat === null) return [id, { ...status, attempts }];
    const verified = await verifier.verifyThrough(seat, state);
    return [id, { ...status, attempts: verified.filter((one) => one.attempt < attempt || isFinished) }];
  });
  return new Map(await Promise.all(records));
}
