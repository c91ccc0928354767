import type { DiskId, NetworkId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';

/** The type in which the world stores each kind of parameter. */
interface ValueByKind {
  readonly text: string;
  /** The full path of a file or folder, which must be available on the node that hosts the resource. */
  readonly path: string;
  /** A `path` to the folder whose contents the resource serves. File listings include this folder. */
  readonly folder: string;
  /** A folder on one of the disks on which the resource depends. */
  readonly sharedFolder: string;
  readonly netbiosName: string;
  readonly ipAddress: string;
  readonly subnetMask: string;
  readonly network: NetworkId;
  readonly disk: DiskId;
  readonly choice: string;
  readonly optionalText: string;
  readonly flag: boolean;
  readonly seconds: number;
  readonly milliseconds: number;
  /** A maximum count. Null means unlimited. */
  readonly limit: number | null;
}

/** Determines a parameter's schema, its format in cluster.exe and its control in Cluster Administrator. */
export type ParameterKind = keyof ValueByKind;

export type RequiredParameterSpec =
  | {
      readonly kind: 'text' | 'path' | 'folder';
      /** Returns a valid value for a resource with this name. Test scenarios and random tests use it. */
      readonly example: (resource: string) => string;
    }
  | { readonly kind: 'sharedFolder' | 'netbiosName' | 'ipAddress' | 'subnetMask' | 'network' | 'disk' }
  | { readonly kind: 'choice'; readonly listOptions: (world: World) => readonly string[] };

type OptionalParameterSpec = {
  /**
   * Only cluster.exe can set it. Unlike the other parameters, it can be changed while the resource is online,
   * and applies at the next start (E-42, Q-37).
   */
  readonly isAdvanced?: true;
} & (
  | { readonly kind: 'optionalText'; readonly default: '' }
  | { readonly kind: 'flag'; readonly default: boolean }
  | { readonly kind: 'seconds' | 'milliseconds'; readonly default: number }
  | { readonly kind: 'limit'; readonly default: null }
);

/** Defines a private property of a resource type. It is required unless it has a default. */
export type ParameterSpec = (RequiredParameterSpec | OptionalParameterSpec) & {
  /** The name of the property in cluster.exe. */
  readonly property: string;
};

/** A type's parameters by the key under which they are stored, in the order of the Parameters page. */
export type ParameterSpecs = Readonly<Record<string, ParameterSpec>>;

/** The stored values of a set of parameters. */
export type ParameterValues<Specs extends Record<keyof Specs, ParameterSpec>> = {
  readonly [Key in keyof Specs]?: ValueByKind[Specs[Key]['kind']];
};
