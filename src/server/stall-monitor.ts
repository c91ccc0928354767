const TICK_MS = 250;
/** A longer gap between two ticks is a stall. */
const MIN_STALL_MS = 1000;
/** The time that the server needs after a stall to read the messages that have queued up. */
const CATCH_UP_MS = 2000;

/**
 * Detects when the process could not read from the network, as when it waits for a slow disk. The operating
 * system does not report when a queued message arrived, so the message gets the benefit of the doubt.
 */
export class StallMonitor {
  private tickedAt = performance.now();
  private stall = { endedAt: Number.NEGATIVE_INFINITY, ms: 0, previousMs: 0 };

  constructor() {
    setInterval(() => this.tick(), TICK_MS).unref();
  }

  /** Returns how many ms a message that is read now may have waited. */
  getDelay(): number {
    this.tick();
    const { endedAt, ms, previousMs } = this.stall;
    return this.tickedAt - endedAt < CATCH_UP_MS ? Math.ceil(ms + previousMs) : 0;
  }

  private tick(): void {
    const now = performance.now();
    const ms = now - this.tickedAt;
    if (ms > MIN_STALL_MS) {
      const wasCatchingUp = this.tickedAt - this.stall.endedAt < CATCH_UP_MS;
      this.stall = { endedAt: now, ms, previousMs: wasCatchingUp ? this.stall.ms : 0 };
    }
    this.tickedAt = now;
  }
}
