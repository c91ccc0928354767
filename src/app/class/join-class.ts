import { askServer } from '../api/ask-server.ts';
import type { Services } from '../services/services.ts';
import type { Keeper } from '../store/keeper.ts';
import { readSeat, storeToken } from './kept-seat.ts';

/** A request for a taken seat is stored separately, so that it cannot replace a seat that this browser already has. */
const requestKey = (pin: string): string => `seat-request:${pin}`;

/** Joins a class, or requests the seat if the name is taken. A returning trainee can rejoin offline. */
export async function join({ keeper }: Services, pin: string, name: string, password?: string) {
  const kept = await readSeat(keeper, pin);
  const answer = await askServer<{ readonly token: string; readonly isTaken: boolean }>('POST', 'join', {
    token: kept?.token ?? '',
    body: { pin, name, ...(password === undefined ? {} : { password }) },
  });
  if (!answer.ok) {
    const isOwn = kept?.seat?.name.toLowerCase() === name.trim().toLowerCase();
    return isOwn && answer.error.code === 'noServer' ? ({ ok: true } as const) : answer;
  }
  const { token, isTaken } = answer.value;
  await cancelSeatRequest(keeper, pin);
  await (isTaken ? keeper.write(requestKey(pin), token) : storeToken(keeper, pin, token));
  return answer;
}

/** The state of this browser's seat request. Returns null if there is none, or if it has been granted. */
export async function checkSeatRequest(keeper: Keeper, pin: string): Promise<'waits' | 'denied' | null> {
  const token = await keeper.read(requestKey(pin));
  if (typeof token !== 'string') return null;
  const answer = await askServer<{ readonly waits?: true }>('GET', 'seat', { token });
  if (!answer.ok) return answer.error.code === 'noSeat' ? 'denied' : 'waits';
  if (answer.value.waits) return 'waits';
  await storeToken(keeper, pin, token);
  await keeper.remove(requestKey(pin));
  return null;
}

/** Withdraws this browser's seat request. Returns false if there was none. */
export async function cancelSeatRequest(keeper: Keeper, pin: string): Promise<boolean> {
  const token = await keeper.read(requestKey(pin));
  if (typeof token !== 'string') return false;
  await keeper.remove(requestKey(pin));
  void askServer('DELETE', 'seat/request', { token });
  return true;
}
