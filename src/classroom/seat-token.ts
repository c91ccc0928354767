/*
 * A seat token is the seat's key, followed in a course by a period and the browser's session. The key never changes,
 * so a browser recognizes its stored work after signing in again. Ending the session ends the tokens of the course
 * and of all its activities. See ADR 0044.
 */

export function parseSeatToken(token: string): { readonly key: string; readonly session: string } {
  const [key = '', ...rest] = token.split('.');
  return { key, session: rest.join('.') };
}

export const formatSeatToken = (key: string, session: string): string =>
  session === '' ? key : `${key}.${session}`;

export const isSameSeat = (token: string, other: string): boolean =>
  parseSeatToken(token).key === parseSeatToken(other).key;

/** The `detail` of the error `noSeat` if the seat exists, but the token's session has ended. */
export const SIGNED_OUT = 'signedOut';
