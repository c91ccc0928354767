import type { ClusterObjectRef } from '#domain/selectors';
import type { Line, Lines } from './line.ts';

/** A property and its new value. Null restores the default. */
export type Assignment = readonly [name: string, value: string | number | readonly string[] | null];

/** The value with which a numeric property means "none" or "use the default". */
export const MAX_DWORD = 4_294_967_295;

/** The items that a list has before and after a change. */
export interface ListChange {
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** The operations of which the property sheets and wizards consist, in cluster.exe or in PowerShell. */
export interface ClusterTool {
  createGroup(group: string): Line;
  createResource(resource: string, group: string, type: string, separateMonitor: boolean): Line;
  deleteResource(resource: string): Line;
  rename(object: ClusterObjectRef, name: string): Line;
  setCommon(object: ClusterObjectRef, assignments: readonly Assignment[]): Lines;
  setPrivate(resource: string, assignments: readonly Assignment[]): Lines;
  /** Gives a new file share the wizard's permissions. The tool's own default is Full Control for everyone. */
  limitShareAccess(resource: string): Line;
  setPreferredOwners(group: string, nodes: readonly string[]): Line;
  setPossibleOwners(resource: string, nodes: ListChange): Lines;
  addDependency(resource: string, provider: string): Line;
  removeDependency(resource: string, provider: string): Line;
  addCheckpoint(resource: string, key: string): Line;
  setMaintenance(resource: string, isOn: boolean): Line;
}

export const subtract = (list: readonly string[], other: readonly string[]): readonly string[] =>
  list.filter((item) => !other.includes(item));

export const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Returns the assignment, unless the command leaves the property out or the object already has the value. */
export const ifChanged = (
  name: string,
  value: Assignment[1] | undefined,
  current?: Assignment[1],
): readonly Assignment[] => (value === undefined || isSame(value, current) ? [] : [[name, value]]);
