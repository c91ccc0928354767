import type { Poll, Vote, VoteCounts } from '#classroom';
import { lockClass } from '../store/class-rows.ts';
import type { Queries } from '../store/database.ts';
import { insertForSeat } from '../store/insert-for-seat.ts';
import { fromJson, toJson } from '../store/json.ts';

/** Replaces a course's open poll, unless the course has been deleted. Call it within a transaction. */
export async function openPoll(db: Queries, courseId: string, poll: Poll, expires: number): Promise<void> {
  if (!(await lockClass(db, courseId))) return;
  const row = { body: toJson(poll), expires };
  await db
    .insertInto('polls')
    .values({ class: courseId, ...row })
    .onConflict((conflict) => conflict.column('class').doUpdateSet(row))
    .execute();
}

export async function closePoll(db: Queries, courseId: string): Promise<void> {
  await db.deleteFrom('polls').where('class', '=', courseId).execute();
}

export async function findOpenPoll(db: Queries, courseId: string, now: number): Promise<Poll | null> {
  const row = await db
    .selectFrom('polls')
    .select('body')
    .where('class', '=', courseId)
    .where('expires', '>', now)
    .executeTakeFirst();
  return row === undefined ? null : fromJson(row.body);
}

/** Adds or replaces a trainee's vote. */
export async function storeVote(db: Queries, seat: string, vote: Vote): Promise<void> {
  const { module, screen, choice } = vote;
  await insertForSeat(db, 'votes', seat, vote);
  await db
    .updateTable('votes')
    .set({ choice })
    .where((eb) => eb.and({ seat, module, screen }))
    .execute();
}

export async function findChoice(
  db: Queries,
  seat: string,
  { module, screen }: Poll,
): Promise<string | null> {
  const row = await db
    .selectFrom('votes')
    .select('choice')
    .where((eb) => eb.and({ seat, module, screen }))
    .executeTakeFirst();
  return row?.choice ?? null;
}

export async function countVotes(db: Queries, courseId: string): Promise<VoteCounts> {
  const rows = await db
    .selectFrom('votes')
    .select(({ fn }) => ['module', 'screen', 'choice', fn.countAll().as('votes')])
    .where('class', '=', courseId)
    .groupBy(['module', 'screen', 'choice'])
    .execute();
  return rows.map((row) => ({ ...row, votes: Number(row.votes) }));
}
