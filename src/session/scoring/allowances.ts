/** The time that par allows a person for diagnosing each incident during which users wait for them. */
export const DIAGNOSIS_MS = 600_000;

/** The time that par allows a person for each other step during an outage. */
export const HANDLING_MS = 60_000;

/** The share by which a planned outage may exceed the reference solution's, because recovery times vary. */
export const PLANNED_VARIATION = 0.1;

/** How long a failover normally interrupts users (F-51). */
export const NORMAL_FAILOVER_MS = 180_000;

export const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** Totals the downtime of outages or ledger rows, in user-milliseconds. */
export const sumLoss = (losses: readonly { readonly userMs: number }[]): number =>
  sumOf(losses.map(({ userMs }) => userMs));
