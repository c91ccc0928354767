import { z } from 'zod/mini';
import type { ParameterKind } from '../resource-types/parameter-spec.ts';
import { listAllParameters } from '../resource-types/resource-type-specs.ts';
import type { ResourceParameterFields } from './parameter-fields.ts';

const positiveInteger = z.int().check(z.positive());

const schemaByKind: Readonly<Record<ParameterKind, z.ZodMiniType>> = {
  text: z.string(),
  path: z.string(),
  folder: z.string(),
  sharedFolder: z.string(),
  netbiosName: z.string(),
  ipAddress: z.string(),
  subnetMask: z.string(),
  network: z.string(),
  disk: z.string(),
  choice: z.string(),
  optionalText: z.string(),
  flag: z.boolean(),
  seconds: z.int().check(z.nonnegative()),
  milliseconds: positiveInteger,
  limit: z.nullable(positiveInteger),
};

/** Accepts the parameters of every resource type. */
export const resourceParametersSchema = z.strictObject(
  Object.fromEntries(listAllParameters().map(({ key, kind }) => [key, z.optional(schemaByKind[kind])])),
) as z.ZodMiniType<ResourceParameterFields>;
