import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import type { ResourceId } from '../../core/ids.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { checkRegistryKeyPath } from '../../windows/commands/computer-checks.ts';
import { findCanonicalRegistryKey, isKeyOrSubkey, listAllRegistryValues } from '../../windows/registry.ts';
import type { CheckpointCopy, RegistryValue } from '../../windows/registry-values.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { isRunningAsClusterMember, resourceState } from '../states.ts';
import type { Resource } from '../world.ts';
import { isFixQuorumMode } from './core-resources.ts';

const sortKeyOf = ({ key, name }: RegistryValue): string => `${key.toLowerCase()}\n${name.toLowerCase()}`;

function sortValues(values: readonly RegistryValue[]): readonly RegistryValue[] {
  return values.toSorted((a, b) => (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1));
}

/** Returns the values in a key and all its subkeys. */
function subtree(values: readonly RegistryValue[], root: string): readonly RegistryValue[] {
  return values.filter(({ key }) => isKeyOrSubkey(key, root));
}

function sameValues(a: readonly RegistryValue[], b: readonly RegistryValue[]): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** Whether the quorum disk is mounted and has free space for checkpoints. */
function canSaveCheckpoints(world: World): boolean {
  return !isFixQuorumMode(world) && world.cluster?.quorumLog.diskFull !== true;
}

const copiesIn = (world: World): readonly CheckpointCopy[] => world.cluster?.checkpointCopies ?? [];

function ownerOf(tx: Tx, resource: Resource): ComputerNode {
  return tx.get('node', tx.get('group', resource.group).owner);
}

function putCopies(tx: Tx, copies: readonly CheckpointCopy[]): void {
  tx.patchCluster({ checkpointCopies: copies });
}

/** A request to add a registry checkpoint to a resource. */
export interface NewCheckpointRequest {
  /** The resource name. */
  readonly resource: string;
  readonly owner: ComputerNode;
  readonly key: string;
  /** The resource's existing checkpoint keys. */
  readonly others: readonly string[];
}

/** Returns a rejection if the key cannot be checkpointed, or null otherwise. */
export function checkNewRegistryCheckpoint(world: World, input: NewCheckpointRequest): CheckResult {
  const { resource, owner, key, others } = input;
  const node = owner.name;
  return (
    checkRegistryKeyPath(key) ??
    rejectIf(
      others.some((one) => sameName(one, key)),
      'checkpoint.exists',
      { resource, key },
    ) ??
    rejectIf(!isRunningAsClusterMember(world, owner.id), 'node.notUp', { node }) ??
    rejectIf(findCanonicalRegistryKey(owner, key) === null, 'registry.keyUnknown', { node, key }) ??
    rejectIf(isFixQuorumMode(world), 'cluster.startedWithoutQuorum')
  );
}

/** Adds a checkpoint and saves it immediately. The key must have passed `checkNewRegistryCheckpoint`. */
export function addCheckpoint(tx: Tx, id: ResourceId, key: string): void {
  const row = tx.get('resource', id);
  const canonical = assertDefined(findCanonicalRegistryKey(ownerOf(tx, row), key) ?? undefined);
  tx.patch('resource', id, { checkpoints: [...(row.checkpoints ?? []), canonical] });
  saveCheckpoint(tx, row, canonical);
  tx.emit('checkpoint.added', id, { resource: row.name, key: canonical });
}

/** Copies a checkpointed key from the owner's registry to the quorum. */
export function saveCheckpoint(tx: Tx, resource: Resource, key: string): void {
  if (!canSaveCheckpoints(tx.world)) return;
  const node = ownerOf(tx, resource);
  const copy = { resource: resource.id, key, values: subtree(listAllRegistryValues(node), key), lost: false };
  putCopies(tx, [...copiesIn(tx.world).filter((one) => !isCopyOf(one, resource.id, key)), copy]);
  tx.emit('checkpoint.saved', resource.id, { resource: resource.name, key, node: node.name }, 'debug');
}

const isCopyOf = (copy: CheckpointCopy, resource: ResourceId, key: string): boolean =>
  copy.resource === resource && sameName(copy.key, key);

/** Deletes the saved copy of a key, or of all the resource's keys if `key` is null. */
export function deleteCheckpointCopies(tx: Tx, resource: Resource, key: string | null): void {
  const shouldDrop = (copy: CheckpointCopy): boolean =>
    copy.resource === resource.id && (key === null || sameName(copy.key, key));
  const before = copiesIn(tx.world);
  if (before.some(shouldDrop))
    putCopies(
      tx,
      before.filter((copy) => !shouldDrop(copy)),
    );
}

/** Marks all checkpoints as lost or readable, to match the quorum files (Q-47, Q-48) [SIM]. */
export function setCheckpointsLost(tx: Tx, lost: boolean): void {
  const copies = copiesIn(tx.world);
  if (copies.length > 0)
    putCopies(
      tx,
      copies.map((copy) => ({ ...copy, lost })),
    );
}

/** Replaces a computer's registry and saves any changed checkpointed keys of its online resources. */
function replaceRegistry(tx: Tx, node: ComputerNode, values: readonly RegistryValue[]): void {
  const before = listAllRegistryValues(node);
  tx.patch('node', node.id, { registry: values });
  for (const resource of rows(tx.world, 'resource')) {
    if (resource.checkpoints === undefined || resourceState(tx.world, resource.id) !== 'Online') continue;
    if (ownerOf(tx, resource).id !== node.id) continue;
    for (const key of resource.checkpoints)
      if (!sameValues(subtree(before, key), subtree(values, key))) saveCheckpoint(tx, resource, key);
  }
}

/**
 * Sets a registry value and updates any checkpoint that covers it. An existing value keeps the case of its
 * key and name.
 */
export function writeRegistryValueAndCheckpoint(tx: Tx, node: ComputerNode, value: RegistryValue): void {
  const before = listAllRegistryValues(node);
  const existing = before.find((one) => sortKeyOf(one) === sortKeyOf(value));
  const canonical = existing === undefined ? value : { ...value, key: existing.key, name: existing.name };
  replaceRegistry(tx, node, sortValues([...before.filter((one) => one !== existing), canonical]));
}

/** Deletes one of the computer's registry values and updates any checkpoint that covers it. */
export function deleteRegistryValueAndCheckpoint(tx: Tx, node: ComputerNode, value: RegistryValue): void {
  const others = listAllRegistryValues(node).filter((one) => sortKeyOf(one) !== sortKeyOf(value));
  replaceRegistry(tx, node, others);
}

/**
 * Restores a resource's saved keys on its owner before it starts. Keys that cannot be restored are left
 * unchanged (R-59, V-8).
 */
export function restoreCheckpoints(tx: Tx, resource: Resource): void {
  for (const key of resource.checkpoints ?? []) {
    const node = ownerOf(tx, resource);
    const data = { resource: resource.name, key, node: node.name };
    const copy = copiesIn(tx.world).find((one) => isCopyOf(one, resource.id, key));
    if (copy === undefined || copy.lost || isFixQuorumMode(tx.world)) {
      tx.emit('checkpoint.notRestored', resource.id, data, 'error');
      continue;
    }
    const others = listAllRegistryValues(node).filter((value) => !isKeyOrSubkey(value.key, key));
    const values = sortValues([...others, ...copy.values]);
    if (!sameValues(listAllRegistryValues(node), values)) replaceRegistry(tx, node, values);
    tx.emit('checkpoint.restored', resource.id, data, 'debug');
  }
}
