const WINDOW_MS = 60_000;

/**
 * Counts failed attempts by client address, and blocks an address that reaches the limit within a minute.
 * Successes are not counted, because a whole class may share one address.
 */
export class FailedAttemptCounter {
  private readonly limit: number;
  private readonly now: () => number;
  private readonly failures = new Map<string, { count: number; readonly since: number }>();

  constructor(limit: number, now: () => number = Date.now) {
    this.limit = limit;
    this.now = now;
  }

  /** Returns the number of seconds until this address can try again, or 0 if it is not blocked. */
  retryAfterSeconds(address: string): number {
    const found = this.failures.get(address);
    const left = (found?.since ?? 0) + WINDOW_MS - this.now();
    if (found === undefined || left <= 0) this.failures.delete(address);
    return found !== undefined && found.count >= this.limit && left > 0 ? Math.ceil(left / 1000) : 0;
  }

  add(address: string): void {
    // The map is in order of age, so expired entries are at the front.
    for (const [other, { since }] of this.failures) {
      if (since + WINDOW_MS > this.now()) break;
      this.failures.delete(other);
    }
    const found = this.failures.get(address);
    if (found === undefined) this.failures.set(address, { count: 1, since: this.now() });
    else found.count += 1;
  }
}
