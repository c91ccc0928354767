import { useState } from 'react';
import type { CourseCatalog, PlannedActivity } from '#classroom';
import type { Result } from '#kernel';
import type { ApiError } from '../../../platform/api/api-request.ts';

/** The props of a dialog that adds labs, a quiz or an exam. */
export interface AddDialogProps {
  readonly catalog: CourseCatalog;
  readonly onAdd: (activities: readonly PlannedActivity[]) => Promise<Result<unknown, ApiError>>;
  readonly onClose: () => void;
}

/** Tracks a set of check boxes, in the order in which they were selected. */
export function useSelection() {
  const [ids, setIds] = useState<readonly string[]>([]);
  const bind = (id: string) => ({
    checked: ids.includes(id),
    onChange: () => setIds(ids.includes(id) ? ids.filter((one) => one !== id) : [...ids, id]),
  });
  return { ids, setIds, bind };
}
