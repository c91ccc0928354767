import { useCallback, useEffect, useState } from 'react';
import type { Order } from '#classroom';
import { useTrainerLink } from './trainer-link.ts';

/** Fetches a class's instructor commands. `look` reloads them. */
export function useOrders(classId: string): { readonly orders: readonly Order[]; readonly look: () => void } {
  const ask = useTrainerLink();
  const [orders, setOrders] = useState<readonly Order[]>([]);
  const look = useCallback(() => {
    void ask<{ readonly orders: readonly Order[] }>('GET', `classes/${classId}/orders`).then((answer) => {
      if (answer.ok) setOrders(answer.value.orders);
    });
  }, [ask, classId]);
  useEffect(look, [look]);
  return { orders, look };
}
