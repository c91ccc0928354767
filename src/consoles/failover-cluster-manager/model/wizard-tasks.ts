// The input of the wizards, and the tasks that they make of it.
import type { CommandOf, World } from '#domain';
import {
  findNodeByName,
  findWitnessResource,
  getDynamicQuorum,
  listClusterNodes,
  sameName,
} from '#domain/selectors';
import { cmdlet, literal } from '#session';
import type { roleTypes } from './pages.ts';
import { type Task, toTask } from './task.ts';

/** Resolves what was typed as server names. The name of the cluster stands for its nodes. */
export function parseServerNames(world: World, typed: string) {
  const suffix = `.${world.directory.domain}`;
  const names = typed
    .split(/[,;\s]+/)
    .filter((name) => name !== '')
    .map((name) => (name.toLowerCase().endsWith(suffix) ? name.slice(0, -suffix.length) : name));
  const resolve = (name: string) =>
    world.cluster !== null && sameName(name, world.cluster.name)
      ? listClusterNodes(world)
      : [findNodeByName(world, name) ?? []].flat();
  return {
    nodes: names.flatMap(resolve).map(({ name }) => name),
    unknown: names.filter((name) => resolve(name).length === 0),
  };
}

export function toAddNodeTask(nodes: readonly string[], addsStorage: boolean): Task {
  const line = cmdlet`Add-ClusterNode ${nodes}`;
  return {
    commands: nodes.map((node) => ({ type: 'addNode', node, password: '' })),
    script: line && (addsStorage ? line : `${line} -NoStorage`),
  };
}

export interface RoleFields {
  readonly type: (typeof roleTypes)[number];
  /** The command line, script path or service name of a generic role. */
  readonly program: string;
  readonly name: string;
  readonly address: string;
  readonly disks: readonly string[];
}

const genericRoles = {
  'Generic Application': (program: string) =>
    cmdlet`Add-ClusterGenericApplicationRole -CommandLine ${program}`,
  'Generic Script': (program: string) => cmdlet`Add-ClusterGenericScriptRole -ScriptFilePath ${program}`,
  'Generic Service': (program: string) => cmdlet`Add-ClusterGenericServiceRole -ServiceName ${program}`,
};

/** The name, address and disks of a generic role must be as free as those of a file server. */
export function toRoleTask({ type, program, name, address, disks }: RoleFields): Task {
  const group = name.trim();
  const task = toTask({ type: 'addFileServerRole', group, address, disks: [...disks] });
  if (type === 'File Server') return task;
  const parts = [
    genericRoles[type](program.trim()),
    cmdlet`-Name ${group} -StaticAddress ${address}`,
    ...(disks.length === 0 ? [] : [cmdlet`-Storage ${disks.map(literal)}`]),
  ];
  return { ...task, script: parts.includes(null) ? null : parts.join(' ') };
}

type Witness = CommandOf<'setWitness'>['witness'];

export interface QuorumFields {
  readonly option: 'default' | 'witness' | 'advanced';
  readonly voters: readonly string[];
  readonly kind: Witness['kind'];
  readonly resource: string;
  readonly path: string;
  readonly account: string;
  readonly accessKey: string;
}

/** The wizard opens with the current settings. Like Windows, it never shows the stored access key. */
export function readQuorumFields(world: World): QuorumFields {
  const { witness, zeroWeightNodes } = getDynamicQuorum(world);
  return {
    option: 'default',
    voters: listClusterNodes(world).flatMap(({ id, name }) => (zeroWeightNodes.includes(id) ? [] : name)),
    kind: witness?.kind ?? 'none',
    resource: witness?.kind === 'disk' ? (findWitnessResource(world)?.name ?? '') : '',
    path: witness?.kind === 'share' ? witness.path : '',
    account: witness?.kind === 'cloud' ? witness.account : '',
    accessKey: '',
  };
}

function toWitness({ kind, resource, path, account, accessKey }: QuorumFields): Witness {
  if (kind === 'disk') return { kind, resource };
  if (kind === 'share') return { kind, path: path.trim() };
  return kind === 'cloud' ? { kind, account: account.trim(), accessKey: accessKey.trim() } : { kind };
}

/** Returns the settings that the chosen option stands for. By default, every node votes, and a free disk is the witness. */
export function resolveQuorum(
  world: World,
  fields: QuorumFields,
  freeDisks: readonly string[],
): QuorumFields {
  const current = readQuorumFields(world);
  if (fields.option === 'advanced') return fields;
  if (fields.option === 'witness') return { ...fields, voters: current.voters };
  const [resource] = current.kind === 'none' ? freeDisks : [];
  const voters = listClusterNodes(world).map(({ name }) => name);
  return { ...current, voters, ...(resource !== undefined && { kind: 'disk', resource }) };
}

/** Votes are added first and removed last, so that the cluster keeps its majority on the way. */
export function toQuorumTask(world: World, fields: QuorumFields): Task {
  const current = readQuorumFields(world);
  const setWeight = (nodes: readonly string[], others: readonly string[], weight: 0 | 1) =>
    nodes
      .filter((node) => !others.includes(node))
      .map((node) => ({ type: 'setNodeWeight', node, weight }) as const);
  const witness = toWitness(fields);
  // Selecting the same witness again is how an administrator repairs it.
  const keepsWitness =
    fields.option !== 'witness' && JSON.stringify(witness) === JSON.stringify(toWitness(current));
  return toTask(
    ...setWeight(fields.voters, current.voters, 1),
    ...(keepsWitness ? [] : [{ type: 'setWitness', witness } as const]),
    ...setWeight(current.voters, fields.voters, 0),
  );
}
