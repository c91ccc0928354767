import { createHash } from 'node:crypto';
import { toNameKey } from '#classroom';
import { hashToken, newId } from '../secrets.ts';
import type { Queries } from '../store/database.ts';

/** Anyone who has the PIN can ask, so a class keeps only its latest requests. */
const MAX_REQUESTS = 300;

/** A waiting browser polls at least once a minute, even in a background tab. */
const ABANDONED_MS = 90_000;
/** How often a poll is recorded. */
const SEEN_INTERVAL_MS = 15_000;

/** Returns the three digits by which the instructor and the waiting trainee identify a request. */
export const toRequestNumber = (tokenHash: string): string =>
  String(100 + (createHash('sha256').update(tokenHash).digest().readUInt32BE() % 900));

/** Records a browser's request for admission under a name, and returns its token. */
export async function addRequest(db: Queries, classId: string, name: string): Promise<string> {
  const token = newId();
  await db
    .insertInto('seat_requests')
    .values({ token: hashToken(token), class: classId, name, seen: Date.now() })
    .execute();
  const oldest = (await listPendingRequests(db, classId)).slice(0, -MAX_REQUESTS);
  await deleteRequests(db, oldest);
  return token;
}

/** Lists the requests that the instructor has not answered, oldest first. */
export const listPendingRequests = (db: Queries, classId: string) =>
  db
    .selectFrom('seat_requests')
    .select(['token', 'name', 'seen'])
    .where('class', '=', classId)
    .where('admitted', 'is', null)
    .orderBy('seen')
    .orderBy('token')
    .execute();

/** Lists the pending requests whose browsers are still waiting. Another one returns when its page is reopened. */
export const listWaitingRequests = async (db: Queries, classId: string) =>
  (await listPendingRequests(db, classId)).filter(({ seen }) => Date.now() - seen < ABANDONED_MS);

/** Returns a test for whether somebody is waiting to be admitted under a name. */
export async function readRequestedNames(db: Queries, classId: string): Promise<(name: string) => boolean> {
  const keys = new Set((await listWaitingRequests(db, classId)).map(({ name }) => toNameKey(name)));
  return (name) => keys.has(toNameKey(name));
}

/** Returns a browser's request, and records that it is still waiting. */
export async function pollRequest(db: Queries, tokenHash: string) {
  const found = await db
    .selectFrom('seat_requests')
    .selectAll()
    .where('token', '=', tokenHash)
    .executeTakeFirst();
  if (found !== undefined && Math.abs(Date.now() - found.seen) > SEEN_INTERVAL_MS)
    await db.updateTable('seat_requests').set({ seen: Date.now() }).where('token', '=', tokenHash).execute();
  return found;
}

/** Records the seat that a request has received. The request stays until its browser has collected the answer. */
export async function markAdmitted(db: Queries, tokenHash: string, seat: string): Promise<void> {
  await db
    .updateTable('seat_requests')
    .set({ admitted: seat, name: '' })
    .where('token', '=', tokenHash)
    .execute();
}

export async function deleteRequests(db: Queries, requests: readonly { readonly token: string }[]) {
  const tokens = requests.map(({ token }) => token);
  if (tokens.length > 0) await db.deleteFrom('seat_requests').where('token', 'in', tokens).execute();
}

export async function deleteRequestsFor(db: Queries, classId: string, name: string): Promise<void> {
  const pending = await listPendingRequests(db, classId);
  await deleteRequests(
    db,
    pending.filter((one) => toNameKey(one.name) === toNameKey(name)),
  );
}
