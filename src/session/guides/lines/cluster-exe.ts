// The syntax of cluster.exe. Each line has one action, as in Microsoft's reference.
import type { ClusterObjectRef } from '#domain/selectors';
import { type Assignment, type ClusterTool, subtract } from './cluster-tool.ts';
import { join, type Line, type Lines } from './line.ts';
import { clusterExe, quoteForCmd } from './quoting.ts';

const subcommands = {
  node: 'node',
  group: 'group',
  resource: 'res',
  resourceType: 'restype',
  network: 'network',
};

export function select(object: ClusterObjectRef): Line {
  if (object.kind === 'cluster') return 'cluster';
  return object.kind === 'netInterface'
    ? clusterExe`cluster netint /node:${object.node} /net:${object.network}`
    : clusterExe`cluster ${subcommands[object.kind]} ${object.name}`;
}

/** The items of a list cannot be empty, and lose their outer spaces. */
export const asItem = (text: string): string | null => (text !== '' && text === text.trim() ? text : null);

function formatValue(value: NonNullable<Assignment[1]>): Line {
  if (typeof value === 'number') return String(value);
  if (typeof value === 'string') return quoteForCmd(value);
  return join(
    value.map((item) => (asItem(item) === null || item.includes(';') ? null : quoteForCmd(item))),
    ',',
  );
}

/** Sets properties on one line, so that the cluster checks them together. `suffix` returns the format of one. */
export function setProperties(
  object: ClusterObjectRef,
  option: '/prop' | '/priv',
  assignments: readonly Assignment[],
  suffix: (name: string) => string = () => '',
): Lines {
  const values = assignments.flatMap(([name, value]) =>
    value === null ? [] : [join([clusterExe`${name}=`, formatValue(value), suffix(name)], '')],
  );
  const defaults = assignments.flatMap(([name, value]) => (value === null ? [name] : []));
  return [
    values.length > 0 && join([select(object), option, ...values]),
    defaults.length > 0 && join([select(object), join([option, clusterExe`:${defaults} /usedefault`], '')]),
  ];
}

export const clusterExeTool: ClusterTool = {
  createGroup: (group) => clusterExe`cluster group ${group} /create`,
  createResource: (resource, group, type, separateMonitor) =>
    join([
      clusterExe`cluster res ${resource} /create /group:${group} /type:${type}`,
      separateMonitor && '/separate',
    ]),
  deleteResource: (resource) => clusterExe`cluster res ${resource} /delete`,
  rename: (object, name) => join([select(object), clusterExe`/rename:${name}`]),
  setCommon: (object, assignments) => setProperties(object, '/prop', assignments),
  setPrivate: (name, assignments) => setProperties({ kind: 'resource', name }, '/priv', assignments),
  limitShareAccess: (resource) => clusterExe`cluster res ${resource} /priv Security=Everyone,set,R:security`,
  setPreferredOwners: (group, nodes) => clusterExe`cluster group ${group} /setowners:${nodes}`,
  setPossibleOwners: (resource, { before, after }) => [
    ...subtract(after, before).map((node) => clusterExe`cluster res ${resource} /addowner:${node}`),
    ...subtract(before, after).map((node) => clusterExe`cluster res ${resource} /removeowner:${node}`),
  ],
  addDependency: (resource, provider) => clusterExe`cluster res ${resource} /adddep:${asItem(provider)}`,
  removeDependency: (resource, provider) =>
    clusterExe`cluster res ${resource} /removedep:${asItem(provider)}`,
  addCheckpoint: (resource, key) => clusterExe`cluster res ${resource} /addcheckpoints:${asItem(key)}`,
  setMaintenance: (resource, isOn) => clusterExe`cluster res ${resource} /maint:${isOn ? 'on' : 'off'}`,
};
