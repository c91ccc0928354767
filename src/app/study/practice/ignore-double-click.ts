import type { MouseEvent } from 'react';

/**
 * Discards the second click of a double-click. The first one has already replaced the question or its buttons, so the
 * second would act on something that the trainee has not seen.
 */
export function ignoreDoubleClick(event: MouseEvent): void {
  if (event.detail < 2) return;
  event.preventDefault();
  event.stopPropagation();
}
