import type { AttemptResult, ReportedDeskState } from '#classroom';
import { inBatches, type Queries } from './database.ts';
import { fromJson, toJson } from './json.ts';

/** A desk state from which a run can be graded as it stood at that time. */
export interface Checkpoint {
  readonly seat: string;
  /** The row's key, which is the state's arrival time. It is 0 for a state from an earlier release. */
  readonly heard: number;
  readonly state: ReportedDeskState;
  readonly result: AttemptResult | null;
}

/** Whether the run has any work, or its clock has run. States from earlier releases do not record it. */
export const isStarted = (state: ReportedDeskState): boolean =>
  state.isStarted ?? (state.now > 0 || state.seq > 0);

/** Returns a value that changes whenever the grade of an unfinished run can change. */
function getStanding(state: ReportedDeskState): string {
  const { attempt, stage, seq, now, hash } = state;
  // Without a hash, more chunks follow, and `stage` describes the last of them.
  return JSON.stringify([
    attempt,
    isStarted(state),
    hash === null || stage === undefined ? [seq, now] : stage,
  ]);
}

/** Returns a state without the heartbeats that followed its last change. Null for one from an earlier release. */
export const asOfLastChange = (state: ReportedDeskState): ReportedDeskState | null =>
  state.changed === undefined
    ? null
    : { ...state, heard: state.changed, acted: Math.min(state.acted, state.changed) };

const toMinute = (wallClockMs: number): number => Math.floor(wallClockMs / 60_000);

/**
 * Selects the states to keep when a desk reports `next`: each one that can have a new grade, and the last one of
 * each minute. Due dates are whole minutes, so the record of a late run has the figures that it had at that time.
 */
export function selectCheckpoints(
  previous: ReportedDeskState | null,
  next: ReportedDeskState,
): readonly ReportedDeskState[] {
  const last = previous && previous.changed !== next.changed ? asOfLastChange(previous) : null;
  return [
    ...(last !== null && toMinute(last.heard) !== toMinute(next.heard) ? [last] : []),
    ...(previous === null || getStanding(previous) !== getStanding(next) ? [next] : []),
  ];
}

interface SeatState {
  readonly seat: string;
  readonly classId: string;
  readonly state: ReportedDeskState;
}

/** Stores checkpoints, except for those that exist. */
export async function saveCheckpoints(db: Queries, states: readonly SeatState[]): Promise<void> {
  const newest = new Map(states.map((one) => [`${one.seat} ${one.state.heard}`, one]));
  for (const batch of inBatches([...newest.values()]))
    await db
      .insertInto('checkpoints')
      .values(
        batch.map(({ seat, classId, state }) => ({
          seat,
          class: classId,
          heard: state.heard,
          body: toJson(state),
        })),
      )
      .onConflict((conflict) => conflict.doNothing())
      .execute();
}

/** Stores a checkpoint of each unfinished run in a lab, which can be closed at any time within a minute. */
export async function saveLabCheckpoints(db: Queries, classId: string): Promise<void> {
  const rows = await db.selectFrom('states').select(['seat', 'body']).where('class', '=', classId).execute();
  const states = rows.flatMap(({ seat, body }) => {
    const state = asOfLastChange(fromJson(body));
    return state === null || state.isFinished ? [] : { seat, classId, state };
  });
  await saveCheckpoints(db, states);
}

/** Returns each seat's last checkpoint at or before a wall-clock time. */
export async function findCheckpoints(
  db: Queries,
  seats: readonly string[],
  time: number,
): Promise<readonly Checkpoint[]> {
  const found: Checkpoint[] = [];
  for (const batch of inBatches(seats)) {
    const latest = db
      .selectFrom('checkpoints')
      .select(({ fn }) => ['seat', fn.max('heard').as('heard')])
      .where('seat', 'in', batch)
      .where('heard', '<=', time)
      .groupBy('seat')
      .as('latest');
    const rows = await db
      .selectFrom(latest)
      .innerJoin('checkpoints as c', (join) =>
        join.onRef('c.seat', '=', 'latest.seat').onRef('c.heard', '=', 'latest.heard'),
      )
      .select(['c.seat', 'c.heard', 'c.body', 'c.result'])
      .execute();
    for (const { seat, heard, body, result } of rows)
      found.push({ seat, heard, state: fromJson(body), result: result === null ? null : fromJson(result) });
  }
  return found.filter(({ state }) => state.acted <= time);
}

export async function saveCheckpointResult(db: Queries, { seat, heard }: Checkpoint, result: AttemptResult) {
  await db
    .updateTable('checkpoints')
    .set({ result: toJson(result) })
    .where('seat', '=', seat)
    .where('heard', '=', heard)
    .execute();
}
