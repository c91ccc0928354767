import { z } from 'zod/mini';
import { getResourceByName } from '../../cluster/commands/cluster-checks.ts';
import { resourceState } from '../../cluster/states.ts';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { CommandResult } from '../../core/reasons.ts';
import { findEvsByName, rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { checkLocalAdmin } from '../../windows/commands/permission-checks.ts';
import { isWindowsRunning } from '../../windows/computers.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { findSystemAttendant } from '../exchange-resources.ts';
import { upgradeEvs } from '../exchange-upgrade.ts';
import { compareExchangeVersions, getExchangeBuild } from '../versions.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import {
  type EvsCommandFields,
  evsCommandSchema,
  evsRemovalOrUpgradeChecks,
  getEvsByAttendant,
} from './virtual-server-support.ts';

/** The command to upgrade an EVS to its owner's version. `resource` names its System Attendant (E-77, Y-11). */
export interface UpgradeVirtualServer extends EvsCommandFields {
  readonly type: 'upgradeVirtualServer';
  /** The System Attendants of other servers whose upgrades start at the same moment. */
  readonly together?: string[] | undefined;
}

/** The command to close an upgrade that has stopped responding. The EVS keeps its old version (F2-29). */
export interface CancelVirtualServerUpgrade {
  readonly type: 'cancelVirtualServerUpgrade';
  readonly server: string;
}

const ownerOf = (world: World, resource: string): ComputerNode =>
  assertDefined(
    world.entities.node[assertDefined(world.entities.group[getResourceByName(world, resource).group]).owner],
  );

/** Lists the servers whose upgrades have stopped responding (Y-15). */
export const listBlockedUpgrades = (world: World): readonly ExchangeVirtualServer[] =>
  rows(world, 'evs').filter(({ upgradeBlockedOn }) => upgradeBlockedOn !== undefined);

/** Checks that the owner has complete program files that are newer than the EVS. */
function checkOwnerIsNewer(world: World, resource: string): CheckResult {
  const evs = getEvsByAttendant(world, resource);
  const { name: node, exchange } = ownerOf(world, resource);
  const files = assertDefined(exchange ?? undefined);
  const isNewer = compareExchangeVersions(files, evs) > 0;
  return (
    rejectIf(files.partlyUpdated === true, 'exchangeUpdate.incomplete', { node }) ??
    rejectIf(!isNewer && evs.version === '2000', 'exchange.nodeOld', { node }) ??
    rejectIf(!isNewer, 'exchange.evsNotOld', { evs: evs.name, node, build: getExchangeBuild(evs) }) ??
    rejectIf(evs.upgradeBlockedOn !== undefined, 'exchangeUpdate.upgradeBlocked', { evs: evs.name })
  );
}

const upgradeChecks = (world: World, fields: EvsCommandFields): readonly (() => CheckResult)[] => [
  ...evsRemovalOrUpgradeChecks(world, fields),
  () => {
    const { name } = ownerOf(world, fields.resource);
    return checkLocalAdmin(world, fields.from ?? name, name); // Y-12
  },
  () => checkOwnerIsNewer(world, fields.resource),
];

/** Whether the upgrades would overlap, either with each other or with one that is already blocked. */
const overlaps = (world: World, resources: readonly string[]): boolean =>
  new Set(resources.map((name) => getEvsByAttendant(world, name))).size + listBlockedUpgrades(world).length >
  1;

function validateUpgrade(world: World, { together = [], ...fields }: UpgradeVirtualServer): CommandResult {
  const resources = [fields.resource, ...together];
  const result = runChecks(resources.flatMap((resource) => upgradeChecks(world, { ...fields, resource })));
  return result.ok && overlaps(world, resources)
    ? { ok: true, warnings: [{ reason: 'exchangeUpdate.oneAtATime', params: {} }] }
    : result;
}

/** Upgrades an EVS. Afterward, it can run only on nodes with the same version (E-77, Y-18). */
export const upgradeVirtualServer: CommandSpec<UpgradeVirtualServer> = {
  type: 'upgradeVirtualServer',
  schema: () =>
    z.extend(evsCommandSchema(), { together: z.optional(z.array(z.string()).check(z.maxLength(7))) }),
  query: validateUpgrade,
  execute(tx, { resource, together = [] }) {
    const resources = [resource, ...together];
    if (!overlaps(tx.world, resources)) return upgradeEvs(tx, getEvsByAttendant(tx.world, resource));
    for (const name of resources) {
      const [evs, owner] = [getEvsByAttendant(tx.world, name), ownerOf(tx.world, name)];
      tx.patch('evs', evs.id, { upgradeBlockedOn: owner.id });
      tx.emit('evs.upgradeBlocked', evs.id, { evs: evs.name, node: owner.name }, 'warning');
    }
  },
};

function closeUpgrade(tx: Tx, { upgradeBlockedOn: _node, ...evs }: ExchangeVirtualServer): void {
  tx.put('evs', evs.id, evs);
}

/** Whether the node that runs the upgrade has stopped, or the EVS has been moved or started. */
function isUpgradeAbandoned(world: World, evs: ExchangeVirtualServer): boolean {
  const node = assertDefined(evs.upgradeBlockedOn);
  const attendant = findSystemAttendant(world, evs);
  return (
    !isWindowsRunning(world, node) ||
    world.entities.group[evs.group]?.owner !== node ||
    attendant === undefined ||
    resourceState(world, attendant.id) === 'Online'
  );
}

/** Closes abandoned upgrades. An upgrade that is no longer blocked by another completes. */
export function settleBlockedUpgrades(tx: Tx): void {
  for (const evs of listBlockedUpgrades(tx.world))
    if (isUpgradeAbandoned(tx.world, evs)) closeUpgrade(tx, evs);
  const [last, ...others] = listBlockedUpgrades(tx.world);
  if (last === undefined || others.length > 0) return;
  closeUpgrade(tx, last);
  const resource = findSystemAttendant(tx.world, last)?.name ?? '';
  if (runChecks(upgradeChecks(tx.world, { resource })).ok) upgradeEvs(tx, tx.get('evs', last.id));
}

export const cancelVirtualServerUpgrade: CommandSpec<CancelVirtualServerUpgrade> = {
  type: 'cancelVirtualServerUpgrade',
  schema: () => z.strictObject({ server: z.string().check(z.minLength(1)) }),
  query: (world, { server }) =>
    runChecks([
      () =>
        rejectIf(findEvsByName(world, server)?.upgradeBlockedOn === undefined, 'exchangeUpdate.noUpgrade', {
          evs: server,
        }),
    ]),
  execute: (tx, { server }) => closeUpgrade(tx, assertDefined(findEvsByName(tx.world, server))),
};
