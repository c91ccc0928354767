import type { Group, Resource, ResourceParameters, ResourceTypeName } from '../world.ts';

/** Type-specific resource parameters as commands supply them, with names instead of IDs. */
export interface ResourceParameterFields extends Omit<ResourceParameters, 'network' | 'disk' | 'signature'> {
  /** The name of the cluster network. */
  readonly network?: string;
  /** The drive letter or mount point path. */
  readonly disk?: string;
}

/**
 * The parameters to validate, together with the resource's type, group and dependencies. Omitted parameters can
 * be set later (C-4).
 */
export interface ParameterValidationInput {
  readonly resourceType: ResourceTypeName;
  readonly group: Group;
  readonly dependsOn: readonly Resource[];
  readonly parameters: ResourceParameterFields;
  /** The resource being edited, or null for a new resource. */
  readonly self: Resource | null;
}
