import { useCallback, useEffect, useState } from 'react';
import type { InstructorCommand } from '#classroom';
import { useInstructorApi } from './instructor-api.ts';

/** Fetches a class's instructor commands. `look` reloads them. */
export function useInstructorCommandList(classId: string): {
  readonly orders: readonly InstructorCommand[];
  readonly look: () => void;
} {
  const api = useInstructorApi();
  const [orders, setOrders] = useState<readonly InstructorCommand[]>([]);
  const look = useCallback(() => {
    void api<{ readonly orders: readonly InstructorCommand[] }>('GET', `classes/${classId}/orders`).then(
      (response) => {
        if (response.ok) setOrders(response.value.orders);
      },
    );
  }, [api, classId]);
  useEffect(look, [look]);
  return { orders, look };
}
