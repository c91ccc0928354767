import type { FastifyRequest } from 'fastify';
import { parseSeatToken, SIGNED_OUT } from '#classroom';
import type { SeatIn } from '../classes/class-kinds.ts';
import { listActivitySeats } from '../course/activity-seats.ts';
import { getBearerToken, HttpError } from '../http/requests.ts';
import { hashToken } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { Queries } from '../store/database.ts';
import { insertForSeat } from '../store/insert-for-seat.ts';
import { findMember, replaceDeskToken } from '../team/team-store.ts';

export const getSession = (request: FastifyRequest): string =>
  parseSeatToken(getBearerToken(request)).session;

/** Whether a session opens a seat. A seat that is not part of a course needs only its key. */
export async function isSignedIn(db: Queries, seat: SeatIn, session: string): Promise<boolean> {
  const trainee =
    seat.class.kind === 'course' ? seat.id : (await listActivitySeats(db, 'seat', seat.id))[0]?.trainee;
  if (trainee === undefined) return true;
  const found = await db
    .selectFrom('seat_sessions')
    .select('seat')
    .where('seat', '=', trainee)
    .where('token', '=', hashToken(session))
    .executeTakeFirst();
  return found !== undefined;
}

/** Returns the seat that a request's token opens, or throws a 404 error. */
export async function requireSeat(store: ClassStore, request: FastifyRequest): Promise<SeatIn> {
  const { key, session } = parseSeatToken(getBearerToken(request));
  const seat = await store.seatBy('token', hashToken(key));
  if (seat === null) throw new HttpError(404, 'noSeat');
  if (!(await isSignedIn(store.db, seat, session))) throw new HttpError(404, 'noSeat', SIGNED_OUT);
  return seat;
}

export const startSession = (db: Queries, trainee: string, sessionHash: string): Promise<void> =>
  insertForSeat(db, 'seat_sessions', trainee, { token: sessionHash });

/** Ends one session of a trainee, and the empty one, which anyone could form from this session's token. */
export async function signOut(store: ClassStore, trainee: string, session: string): Promise<void> {
  await store.db
    .deleteFrom('seat_sessions')
    .where('seat', '=', trainee)
    .where('token', 'in', [session, ''].map(hashToken))
    .execute();
  await reconnectDesks(store, trainee);
}

/** Gives a trainee a new personal code, and ends all of their sessions. */
export async function replaceCode(store: ClassStore, trainee: string, salt: string): Promise<void> {
  await store.db.transaction().execute(async (db) => {
    await db.updateTable('seats').set({ code_salt: salt }).where('id', '=', trainee).execute();
    await db.deleteFrom('seat_sessions').where('seat', '=', trainee).execute();
  });
  await reconnectDesks(store, trainee);
}

/** Makes a trainee's desks present their tokens again. A team's host also loses the token of the team's desk. */
async function reconnectDesks({ db, database }: ClassStore, trainee: string): Promise<void> {
  for (const { seat } of await listActivitySeats(db, 'trainee', trainee)) {
    const member = await findMember(db, seat);
    const isHost = member !== undefined && member.host === member.role;
    if (isHost) await replaceDeskToken(db, member.team);
    await database.publish(`reconnect ${isHost ? member.team : seat}`);
  }
}
