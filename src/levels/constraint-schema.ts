import { z } from 'zod';
import { groupNameSchema, machineNameSchema } from './field-schemas.ts';

/** A prohibition that the briefing states and the game checks. */
export const constraintSchema = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('noInterruption'),
    tests: z.boolean().optional().describe('Whether failover tests are permitted. They are by default.'),
  }),
  z.strictObject({ kind: z.literal('keepRunning'), node: machineNameSchema }),
  z.strictObject({ kind: z.literal('offUntilCluster'), node: machineNameSchema }),
  z.strictObject({ kind: z.literal('exclusiveDisks') }),
  z.strictObject({ kind: z.literal('keepCabling') }),
  z.strictObject({ kind: z.literal('noNeedlessCalls') }),
  z.strictObject({ kind: z.literal('noFailback'), group: groupNameSchema }),
  z.strictObject({ kind: z.literal('keepLogs') }),
  z.strictObject({ kind: z.literal('keepRecoverable') }),
  z.strictObject({ kind: z.literal('keepDatabases') }),
  z.strictObject({ kind: z.literal('keepAddress'), resource: z.string().min(1).max(100), address: z.ipv4() }),
]);
