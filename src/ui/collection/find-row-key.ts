/** Returns the key of the list or tree row that contains an element. Cell keys are ignored. */
export function findRowKey(target: Element): string | null {
  return target.closest('[role=row][data-key]')?.getAttribute('data-key') ?? null;
}
