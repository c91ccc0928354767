import type { LogEntry, ReportedDeskState } from '#classroom';
import { saveCheckpoints } from './checkpoints.ts';
import { inBatches, type Queries } from './database.ts';
import { toJson } from './json.ts';

/** A chunk of a desk's log that is waiting to be stored. */
export interface LogChunk extends ReportedDeskState {
  readonly seat: string;
  readonly classId: string;
  readonly entries: readonly LogEntry[];
  /** Whether this chunk starts a new attempt. */
  readonly isNewAttempt?: boolean;
  /** See `selectCheckpoints`. */
  readonly checkpoints?: readonly ReportedDeskState[];
}

/** Returns the chunks of a batch that must not be stored. It runs in the transaction that stores the others. */
export type ChunkFilter = (db: Queries) => Promise<ReadonlySet<LogChunk>>;

export async function saveChunks(db: Queries, chunks: readonly LogChunk[]): Promise<void> {
  for (const chunk of chunks) if (chunk.isNewAttempt) await archiveState(db, chunk);
  await saveEntries(db, chunks);
  await saveStates(db, chunks);
  await saveCheckpoints(
    db,
    chunks.flatMap(({ seat, classId, checkpoints = [] }) =>
      checkpoints.map((state) => ({ seat, classId, state })),
    ),
  );
}

function toStateRow(chunk: LogChunk) {
  const { seat, classId, entries: _, isNewAttempt: __, checkpoints: ___, ...state } = chunk;
  return { seat, class: classId, body: toJson(state) };
}

/** Keeps the final state of the attempt that precedes a chunk's attempt. */
async function archiveState(db: Queries, { seat, attempt }: LogChunk): Promise<void> {
  const state = await db.selectFrom('states').selectAll().where('seat', '=', seat).executeTakeFirst();
  if (state === undefined) return;
  await db
    .insertInto('past_states')
    .values({ ...state, next: attempt })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
}

async function saveEntries(db: Queries, chunks: readonly LogChunk[]): Promise<void> {
  const rows = chunks.flatMap(({ seat, attempt, classId, entries }) => {
    const first = entries[0]?.seq;
    if (first === undefined) return [];
    return {
      seat,
      attempt,
      first,
      last: first + entries.length - 1,
      class: classId,
      entries: toJson(entries),
    };
  });
  const newest = new Map(rows.map((row) => [`${row.seat} ${row.attempt} ${row.first}`, row]));
  for (const batch of inBatches([...newest.values()]))
    await db
      .insertInto('pieces')
      .values(batch)
      // Keep the longer chunk: after a lost acknowledgment, a desk resends it, possibly with more entries.
      .onConflict((conflict) =>
        conflict
          .columns(['seat', 'attempt', 'first'])
          .doUpdateSet(({ ref }) => ({ last: ref('excluded.last'), entries: ref('excluded.entries') }))
          .whereRef('excluded.last', '>', 'pieces.last'),
      )
      .execute();
}

/** Stores the newest state of each desk. */
async function saveStates(db: Queries, chunks: readonly LogChunk[]): Promise<void> {
  const newest = new Map(chunks.map((chunk) => [chunk.seat, chunk]));
  const rows = [...newest.values()].map(toStateRow);
  for (const batch of inBatches(rows))
    await db
      .insertInto('states')
      .values(batch)
      .onConflict((conflict) =>
        conflict.column('seat').doUpdateSet(({ ref }) => ({ body: ref('excluded.body') })),
      )
      .execute();
}
