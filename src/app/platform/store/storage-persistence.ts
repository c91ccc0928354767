let hasRequested = false;

/**
 * Asks the browser not to evict stored data when disk space is low. Some browsers prompt the user, so call
 * this only after there is progress worth keeping.
 */
export async function requestPersistentStorage(): Promise<void> {
  if (hasRequested) return;
  hasRequested = true;
  try {
    await navigator.storage.persist();
  } catch {
    // The Storage API is unavailable over plain HTTP and in older browsers.
  }
}

/**
 * Whether the browser deletes site data after seven days of use without a visit, even if persistence was
 * requested. Safari and all iPhone browsers do, except for sites added to the Home Screen or Dock.
 */
export function evictsStorageAfterAWeek(): boolean {
  return navigator.vendor.startsWith('Apple') && !matchMedia('(display-mode: standalone)').matches;
}
