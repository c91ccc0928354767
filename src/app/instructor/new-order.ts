import type { OrderBody } from '#classroom';
import type { Refused } from '../api/ask-server.ts';
import type { AskAsTrainer } from './trainer-link.ts';

/** Adds a random ID to a command. `randomUUID` is not used because it is unavailable over plain HTTP. */
export function newOrder(body: Omit<OrderBody, 'id'>): OrderBody {
  const drawn = crypto.getRandomValues(new Uint32Array(4));
  return { id: [...drawn].map((part) => part.toString(36)).join(''), ...body };
}

/**
 * Returns a function that sends a command to one desk. It resolves to the command's number, or to null on
 * failure.
 */
export function orderTo(
  ask: AskAsTrainer,
  classId: string,
  seatId: string,
  onAnswer: (problem: Refused | null) => void,
): (body: Partial<OrderBody>) => Promise<number | null> {
  return async (body) => {
    const order = newOrder({ to: [seatId], at: null, ...body });
    const answer = await ask<{ readonly n: number }>('POST', `classes/${classId}/orders`, order);
    onAnswer(answer.ok ? null : answer.error);
    return answer.ok ? answer.value.n : null;
  };
}
