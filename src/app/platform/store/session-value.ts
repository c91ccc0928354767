/** Reads a value that survives a reload of this tab. Returns null if it is missing or unreadable. */
export function readSessionValue(key: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

/** Stores a value for this tab. Null removes it. */
export function writeSessionValue(key: string, value: unknown): void {
  try {
    if (value === null) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, JSON.stringify(value));
  } catch {
    // If the browser blocks storage, the page still works until it is reloaded.
  }
}

/** Removes everything that this tab has stored. */
export function clearSessionValues(): void {
  try {
    sessionStorage.clear();
  } catch {
    // Nothing can have been stored.
  }
}
