import { z } from 'zod/mini';
import {
  checkClusterReachable,
  checkNodeState,
  getResourceByName,
} from '../../cluster/commands/cluster-checks.ts';
import { checkNewQuorumResource } from '../../cluster/commands/set-quorum.ts';
import { listOperationalMemberIds } from '../../cluster/connectivity.ts';
import { findWitnessResource, getCoreGroup, patchDynamicQuorum } from '../../cluster/dynamic-quorum/state.ts';
import {
  findRemoteWitnessProblem,
  type WitnessProblem,
} from '../../cluster/dynamic-quorum/witness-access.ts';
import type { RemoteWitness } from '../../cluster/dynamic-quorum/world.ts';
import { nameOf } from '../../cluster/membership/start-failures.ts';
import { addResource } from '../../cluster/resources/add-resource.ts';
import { findDiskProblem } from '../../cluster/resources/volume-checks.ts';
import { isGroupStopping } from '../../cluster/states.ts';
import type { Resource } from '../../cluster/world.ts';
import { groupChartId, resourceChartId } from '../../core/charts.ts';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { NodeId } from '../../core/ids.ts';
import type { ReasonCode } from '../../core/reasons.ts';
import { findResourceByName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { checkDiskAvailable, getStorageGroup, MIN_WITNESS_DISK_MB, reassignDisk } from './cluster-disks.ts';
import { checkVoterChange } from './quorum-checks.ts';

export interface SetWitness {
  readonly type: 'setWitness';
  readonly witness:
    | { readonly kind: 'none' }
    | { readonly kind: 'disk'; readonly resource: string }
    | RemoteWitness;
}

const resourceTypes = { share: 'File Share Witness', cloud: 'Cloud Witness' } as const;

const reasons = {
  witnessUnreachable: 'witness.unreachable',
  witnessAccessDenied: 'witness.accessDenied',
  witnessKeyInvalid: 'witness.keyInvalid',
} as const satisfies Record<WitnessProblem, ReasonCode>;

function checkDisk(world: World, resource: string, node: NodeId): CheckResult {
  const row = findResourceByName(world, resource);
  const isWitness =
    row !== undefined && row.resourceType === 'Physical Disk' && row === findWitnessResource(world);
  const disk = world.entities.disk[row?.parameters.disk ?? 'disk:'];
  const isSuitable = disk?.volume?.fileSystem === 'NTFS' && disk.sizeMb >= MIN_WITNESS_DISK_MB; // WS-85
  return (
    (isWitness ? null : checkDiskAvailable(world, resource)) ??
    checkNewQuorumResource(world, assertDefined(row)) ??
    rejectIf(!isSuitable, 'witness.diskUnsuitable', { resource }) ??
    rejectIf(findDiskProblem(world, assertDefined(row), node) !== null, 'witness.unreachable', {
      witness: resource,
      node: nameOf(world, node),
    })
  );
}

/** Every member must be able to use a new witness (WS-28, WS-29, WS-31). */
function checkAccess(world: World, { witness }: SetWitness, node: NodeId): CheckResult {
  if (witness.kind === 'none') return null;
  if (witness.kind === 'disk') return checkDisk(world, witness.resource, node);
  const problem = findRemoteWitnessProblem(world, witness, node);
  const name = witness.kind === 'share' ? witness.path : witness.account;
  return problem && rejectIf(true, reasons[problem], { witness: name, node: nameOf(world, node) });
}

/** A disk returns to Available Storage. The other kinds of witness resource are deleted. */
function removeWitness(tx: Tx, resource: Resource): void {
  patchDynamicQuorum(tx, { witness: null });
  tx.emit('witness.removed', resource.id, { resource: resource.name });
  if (resource.resourceType === 'Physical Disk') reassignDisk(tx, resource, getStorageGroup(tx.world));
  else {
    tx.remove('resource', resource.id);
    tx.setChart(resourceChartId(resource.id), null);
  }
}

/** Adds the witness to the Cluster Group. Access has just been checked, so it is online immediately (WS-8). */
export function addWitness(tx: Tx, choice: Exclude<SetWitness['witness'], { kind: 'none' }>): void {
  const group = getCoreGroup(tx.world).id;
  const resource =
    choice.kind === 'disk'
      ? getResourceByName(tx.world, choice.resource).id
      : addResource(tx, {
          name: resourceTypes[choice.kind],
          resourceType: resourceTypes[choice.kind],
          group,
          dependsOn: [],
          parameters: {},
        });
  tx.patch('resource', resource, { group, wantOnline: true });
  patchDynamicQuorum(tx, { witness: { ...choice, resource } });
  tx.ask(resourceChartId(resource), { type: 'LOST' });
  tx.ask(resourceChartId(resource), { type: 'MOUNTED' });
  tx.emit('witness.configured', resource, { resource: tx.get('resource', resource).name });
}

/** Replaces or removes the witness while the roles keep running (WS-8, WS-25). */
export const setWitness: CommandSpec<SetWitness> = {
  type: 'setWitness',
  generation: 'current',
  writesDatabase: true,
  prompt: 'Set-ClusterQuorum',
  schema: () =>
    z.strictObject({
      witness: z.discriminatedUnion('kind', [
        z.strictObject({ kind: z.literal('none') }),
        z.strictObject({ kind: z.literal('disk'), resource: z.string() }),
        z.strictObject({ kind: z.literal('share'), path: z.string() }),
        z.strictObject({ kind: z.literal('cloud'), account: z.string(), accessKey: z.string() }),
      ]),
    }),
  query: (world, command) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkVoterChange(world, { witness: command.witness.kind === 'none' ? 'none' : 'online' }),
      () =>
        rejectIf(isGroupStopping(world, getCoreGroup(world).id), 'group.busy', {
          group: getCoreGroup(world).name,
        }),
      () => checkNodeState(world, nameOf(world, getCoreGroup(world).owner), ['Up', 'Paused'], 'node.notUp'),
      ...listOperationalMemberIds(world).map((node) => () => checkAccess(world, command, node)),
    ]),
  errorCodes: { 'resource.inMaintenance': 5023, 'quorum.hasDependents': 5069 },
  execute(tx, { witness }) {
    const previous = findWitnessResource(tx.world);
    if (previous !== undefined) removeWitness(tx, previous);
    if (witness.kind !== 'none') addWitness(tx, witness);
    tx.ask(groupChartId(getCoreGroup(tx.world).id), { type: 'RESOURCES' });
  },
};
