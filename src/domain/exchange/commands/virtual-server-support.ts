import { z } from 'zod/mini';
import {
  checkClusterReachable,
  checkResourceExists,
  getResourceByName,
} from '../../cluster/commands/cluster-checks.ts';
import { isSystemAttendant } from '../../cluster/resource-types/exchange-type-names.ts';
import { findResourceBlockingDeletion } from '../../cluster/resources/resource-removal.ts';
import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import { findResourceByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import {
  type SourceComputerFields,
  sourceComputerSchemaFields,
} from '../../windows/commands/directory-support.ts';
import { checkCanManageEvs } from '../../windows/commands/permission-checks.ts';
import { canReachDomainController } from '../../windows/network.ts';
import { findEvsInGroup } from '../exchange-resources.ts';
import type { ExchangeVirtualServer } from '../world.ts';

/** Identifies an EVS by its System Attendant resource. */
export interface EvsCommandFields extends SourceComputerFields {
  readonly resource: string;
}

export const evsCommandSchema = () =>
  z.strictObject({ resource: z.string().check(z.minLength(1)), ...sourceComputerSchemaFields });

/** Returns the EVS that a System Attendant belongs to, or undefined for any other resource. */
function findEvsByAttendant(world: World, resource: string): ExchangeVirtualServer | undefined {
  const row = findResourceByName(world, resource);
  return row !== undefined && isSystemAttendant(row) ? findEvsInGroup(world, { id: row.group }) : undefined;
}

/** Returns the EVS whose System Attendant is named in a validated command. Throws if there is none. */
export const getEvsByAttendant = (world: World, resource: string): ExchangeVirtualServer =>
  assertDefined(findEvsByAttendant(world, resource));

/**
 * The checks for removing or upgrading an EVS. Its System Attendant must exist and be offline along with its
 * dependents, and the owner node must be able to update Active Directory (E-69, E-77).
 */
export function evsRemovalOrUpgradeChecks(
  world: World,
  { resource, from }: EvsCommandFields,
): readonly (() => CheckResult)[] {
  return [
    () => checkClusterReachable(world),
    () => checkResourceExists(world, resource),
    () => rejectIf(findEvsByAttendant(world, resource) === undefined, 'exchange.notAttendant', { resource }),
    () => {
      const active = findResourceBlockingDeletion(world, getResourceByName(world, resource));
      return rejectIf(active !== undefined, 'resource.notOffline', { resource: active?.name ?? '' });
    },
    () => checkOwnerNode(world, resource, from),
  ];
}

/** Checks that the group's owner node has Exchange installed and is allowed to update Active Directory. */
function checkOwnerNode(world: World, resource: string, from: string | undefined): CheckResult {
  const group = world.entities.group[getResourceByName(world, resource).group];
  const owner = assertDefined(group === undefined ? undefined : world.entities.node[group.owner]);
  return (
    rejectIf(owner.exchange === null, 'exchange.notInstalled', { node: owner.name }) ??
    rejectIf(!canReachDomainController(world, owner.id), 'directory.unreachable') ??
    checkCanManageEvs(world, from, owner)
  );
}
