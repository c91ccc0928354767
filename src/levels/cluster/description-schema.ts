import { z } from 'zod';
import { addressSchema, machineNameSchema, siteNameSchema, sizeSchema } from '../field-schemas.ts';

/** The most entries in each list. The switches and racks that the builder uses have room for all of them. */
export const descriptionLimits = { nodes: 8, services: 8, controllers: 3, frontEnds: 4 } as const;

export const quorumsByGeneration = {
  '2003': ['disk', 'majority'],
  current: ['disk', 'share', 'cloud', 'none'],
} as const;

const address = addressSchema.optional().describe('An address in the subnet. By default, a free one.');
const host = z.strictObject({ name: machineNameSchema, address });
const pathCount = z.int().min(1).max(2);
const SUBNET = /^\d{1,3}(\.\d{1,3}){3}\/\d{1,2}$/;

/** A cluster as its administrator describes it. `completeDescription` supplies what is left out. */
export const clusterDescriptionSchema = z.strictObject({
  generation: z.enum(['2003', 'current']).optional(),
  domain: z
    .string()
    .regex(/^(?:[a-z0-9](?:[a-z0-9-]*[a-z0-9])?\.)+[a-z][a-z0-9-]*$/i, 'domain')
    .max(64)
    .optional(),
  netbiosName: machineNameSchema.optional(),
  network: z
    .strictObject({ subnet: z.string().regex(SUBNET, 'subnet').optional(), gateway: address })
    .optional(),
  heartbeat: z
    .string()
    .regex(new RegExp(`${SUBNET.source}|^none$`, 'i'), 'heartbeat')
    .optional(),
  controllers: z.array(host).min(1).max(descriptionLimits.controllers).optional(),
  cluster: z
    .strictObject({
      name: machineNameSchema.optional(),
      address,
      quorum: z.enum(['disk', 'majority', 'share', 'cloud', 'none']).optional(),
      account: z
        .string()
        .regex(/^\w(?:[\w.-]*\w)?$/, 'account')
        .max(20)
        .optional(),
    })
    .optional(),
  nodes: z
    .array(host.extend({ heartbeatAddress: address, site: siteNameSchema.optional() }))
    .min(1)
    .max(descriptionLimits.nodes),
  services: z
    .array(
      host.extend({
        users: z.int().min(1).max(20_000).optional(),
        owners: z.array(z.string().max(15)).min(1).max(descriptionLimits.nodes).optional(),
      }),
    )
    .max(descriptionLimits.services)
    .optional(),
  redundancy: z
    .strictObject({
      powerFeeds: pathCount.optional(),
      storagePaths: pathCount.optional(),
      switches: pathCount.optional(),
    })
    .optional(),
  frontEnds: z.array(host).max(descriptionLimits.frontEnds).optional(),
  servicePack: z.int().min(0).max(2).optional(),
  logDrive: sizeSchema.optional(),
});

export type ClusterDescription = z.output<typeof clusterDescriptionSchema>;
