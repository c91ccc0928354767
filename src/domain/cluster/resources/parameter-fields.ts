import { z } from 'zod/mini';
import type { Group, Resource, ResourceTypeName } from '../world.ts';
import type { ProgramParameters } from './program-parameters.ts';

/** Type-specific resource parameters as commands supply them, with names instead of IDs. */
export interface ResourceParameterFields extends ProgramParameters {
  readonly address?: string;
  readonly mask?: string;
  /** Name of the cluster network. */
  readonly network?: string;
  readonly enableNetbios?: boolean;
  readonly networkName?: string;
  readonly requireDns?: boolean;
  readonly requireKerberos?: boolean;
  /** Drive letter. */
  readonly disk?: string;
  readonly administrativeGroup?: string;
  readonly routingGroup?: string;
  readonly dataDirectory?: string;
  /** The file share witness for a majority node set, as `\\server\share`. */
  readonly mnsFileShare?: string;
  /** How long an Exchange resource can be unresponsive before it fails (E-42). */
  readonly isAliveTimeoutMs?: number;
}

/** The parameters to validate, together with the resource's type, group and dependencies. */
export interface ParameterValidationInput {
  readonly resourceType: ResourceTypeName;
  readonly group: Group;
  readonly dependsOn: readonly Resource[];
  readonly parameters: ResourceParameterFields;
  /** The resource being edited, or null for a new resource. */
  readonly self: Resource | null;
}

/** Schema of {@link ResourceParameterFields}. */
export const resourceParametersSchema = z.strictObject({
  address: z.optional(z.string()),
  mask: z.optional(z.string()),
  network: z.optional(z.string()),
  enableNetbios: z.optional(z.boolean()),
  networkName: z.optional(z.string()),
  requireDns: z.optional(z.boolean()),
  requireKerberos: z.optional(z.boolean()),
  disk: z.optional(z.string()),
  administrativeGroup: z.optional(z.string()),
  routingGroup: z.optional(z.string()),
  dataDirectory: z.optional(z.string()),
  mnsFileShare: z.optional(z.string()),
  isAliveTimeoutMs: z.optional(z.int().check(z.positive())),
  shareName: z.optional(z.string()),
  sharePath: z.optional(z.string()),
  remark: z.optional(z.string()),
  maxUsers: z.optional(z.nullable(z.int().check(z.positive()))),
  commandLine: z.optional(z.string()),
  currentDirectory: z.optional(z.string()),
  interactWithDesktop: z.optional(z.boolean()),
  useNetworkName: z.optional(z.boolean()),
  serviceName: z.optional(z.string()),
  startupParameters: z.optional(z.string()),
  scriptFilePath: z.optional(z.string()),
  spoolDirectory: z.optional(z.string()),
  jobCompletionTimeoutS: z.optional(z.int().check(z.nonnegative())),
});
