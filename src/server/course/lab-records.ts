import { type AttemptResult, isDeskConnected, type ReportedDeskState } from '#classroom';
import { isLabSeat } from '../classes/class-kinds.ts';
import type { AttemptVerifier } from '../lab/attempt-verifier.ts';
import type { ClassStore } from '../store/class-store.ts';
import { fromJson } from '../store/json.ts';
import { hasStartedLab } from './activity-seats.ts';

/** A seat's attempts at a lab. */
export interface LabRecord {
  /** The number of the latest attempt, which may be in progress. */
  readonly attempt: number;
  /** The attempts that have ended, oldest first. */
  readonly attempts: readonly AttemptResult[];
  readonly isHandRaised?: true;
  readonly isUnstarted?: true;
  readonly state: ReportedDeskState;
}

/**
 * Reads the records of one seat or of a whole lab, by seat ID. A seat without any progress is omitted. An
 * attempt is replayed only if its result is missing, for example because the server stopped too early.
 */
export async function readLabRecords(
  { store, attempts: verifier }: { readonly store: ClassStore; readonly attempts: AttemptVerifier },
  column: 'seat' | 'class',
  value: string,
): Promise<ReadonlyMap<string, LabRecord>> {
  const selected = store.db.selectFrom('states').where(column, '=', value);
  const states = await selected
    .select(['seat', 'body'])
    .select((eb) =>
      eb
        .selectFrom('past_states')
        .select(eb.fn.countAll<number>().as('count'))
        .whereRef('past_states.seat', '=', 'states.seat')
        .as('past'),
    )
    .execute();
  const results = await store.db
    .selectFrom('attempt_results')
    .select(['seat', 'body'])
    .where('seat', 'in', selected.select('seat'))
    .orderBy('attempt')
    .execute();
  const stored = new Map(states.map(({ seat }): [string, AttemptResult[]] => [seat, []]));
  for (const { seat, body } of results) stored.get(seat)?.push(fromJson(body));
  const records = states.map(async ({ seat: id, body, past }): Promise<[string, LabRecord]> => {
    const state = fromJson(body);
    const { attempt, isFinished = false } = state;
    const isAsking = state.isHandRaised && isDeskConnected(state.heard, Date.now());
    const status = {
      attempt,
      state,
      ...(isAsking && { isHandRaised: true as const }),
      ...(!isFinished && !hasStartedLab(state) && { isUnstarted: true as const }),
    };
    const attempts = stored.get(id) ?? [];
    const isIncomplete = attempts.length < (past ?? 0) + Number(isFinished);
    const seat = isIncomplete ? await store.seatBy('id', id) : null;
    if (!isLabSeat(seat)) return [id, { ...status, attempts }];
    const verified = await verifier.verifyThrough(seat, state);
    return [id, { ...status, attempts: verified.filter((one) => one.attempt < attempt || isFinished) }];
  });
  return new Map(await Promise.all(records));
}
