import { z } from 'zod';
import { analysisCodes, browserLocations, clientKinds } from '#domain';
import { databaseExpectationFields } from './database-schema.ts';
import { environmentExpectationFields } from './disk-schema.ts';
import { goExchangeExpectationFields } from './goexchange-schema.ts';
import { anyStateSchema, groupStateSchema } from './scenario-states.ts';

const name = z.string().min(1);
const count = z.number().int().min(0);

/** The schema for an expectation: one selector and the properties to check. */
export const expectSchema = z.strictObject({
  node: name.optional(),
  group: name.optional(),
  resource: name.optional(),
  groups: name.optional(),
  network: name.optional(),
  interface: z.strictObject({ node: name, network: name }).optional(),
  quorum: z.strictObject({}).optional(),
  disk: name.optional(),
  seenBy: z.array(name).optional(),
  analysis: z.strictObject({ node: name }).optional(),
  finds: z.enum(analysisCodes).optional(),
  lacks: z.enum(analysisCodes).optional(),
  event: z.number().int().optional(),
  backup: z
    .union([
      z.strictObject({ node: name, number: count }),
      z.strictObject({ evs: name, number: count.optional() }),
    ])
    .optional(),
  holds: z.array(name).optional(),
  without: z.array(name).optional(),
  exists: z
    .strictObject({
      node: name.optional(),
      group: name.optional(),
      resource: name.optional(),
      network: name.optional(),
      evs: name.optional(),
      computerObject: name.optional(),
      type: name.optional(),
    })
    .optional(),
  state: anyStateSchema.optional(),
  stateNot: anyStateSchema.optional(),
  service: z.enum(['Running', 'Stopped']).optional(),
  screen: z.enum(['off', 'starting', 'running', 'shuttingDown', 'hung', 'noSystem', 'setup']).optional(),
  exchange: z.boolean().optional(),
  domain: z.boolean().optional(),
  nodeId: count.optional(),
  owner: name.optional(),
  ownerNot: name.optional(),
  ownerIn: z.array(name).optional(),
  ownersAtLeast: count.optional(),
  allState: groupStateSchema.optional(),
  held: z.boolean().optional(),
  source: name.optional(),
  on: name.optional(),
  log: z.enum(['System', 'Application']).optional(),
  about: name.optional(),
  count: count.optional(),
  since: z.enum(['start', 'lastFault']).optional(),
  is: z.union([z.boolean(), z.number()]).optional(),
  atMost: z.number().optional(),
  atLeast: z.number().optional(),
  type: name.optional(),
  started: z.union([z.array(name).min(1), z.strictObject({ together: z.array(name).min(1) })]).optional(),
  lostUserMinutes: z.strictObject({ evs: name }).optional(),
  store: z.strictObject({ evs: name, storageGroup: name.optional(), store: name.optional() }).optional(),
  mounted: z.boolean().optional(),
  mailboxes: count.optional(),
  exchangeServers: z.array(name).optional(),
  servicePack: z.union([z.strictObject({ node: name }), z.strictObject({ evs: name })]).optional(),
  monitoring: z.strictObject({ evs: name }).optional(),
  status: z.enum(['available', 'critical', 'unreachable']).optional(),
  ...environmentExpectationFields,
  ...goExchangeExpectationFields,
  ...databaseExpectationFields,
  usersWithMail: z
    .strictObject({
      evs: name.optional(),
      storageGroup: name.optional(),
      by: z.enum(clientKinds).optional(),
      from: z.enum(browserLocations).optional(),
    })
    .optional(),
  flooded: z.boolean().optional(),
  nlbHost: name.optional(),
  port: z.number().int().min(0).max(65_535).optional(),
  share: z.strictObject({ atLeast: z.number().optional(), atMost: z.number().optional() }).optional(),
});
