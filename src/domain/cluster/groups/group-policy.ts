import type { Group } from '../world.ts';

/** The Windows Server 2003 failover and failback defaults (P-1 to P-3). */
export const defaultFailoverPolicy = {
  failoverThreshold: 10,
  failoverPeriodHours: 6,
  failback: { kind: 'prevent' },
} as const satisfies Partial<Group>;
