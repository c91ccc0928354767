import { isSystemAttendant, SYSTEM_ATTENDANT_TYPE } from '../cluster/resource-types/exchange-type-names.ts';
import type { ResourceDll } from '../cluster/resources/resource-dll.ts';
import type { Resource } from '../cluster/world.ts';
import { assertDefined, type CheckResult, rejectIf } from '../core/checks.ts';
import { findEvsByName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { findSystemAttendant } from './exchange-resources.ts';
import { handleProtocolStarted } from './protocol-bindings.ts';
import { exchangeOnlineChecks } from './resource-checks.ts';
import { logExchangeFailure } from './resource-failures.ts';
import { mountStorageGroups } from './storage-groups.ts';
import { orphanEvsDirectoryObject, provisionEvs } from './virtual-server-building.ts';

const listNetworkNames = (resources: readonly Resource[]): readonly string[] =>
  resources.flatMap(({ parameters }) => parameters.networkName ?? []);

/**
 * Rejects a name that a virtual server in another group is using. An orphaned server object does not block
 * the name (A-17, E-70).
 */
function checkServerNameAvailable(world: World, dependsOn: readonly Resource[]): CheckResult {
  const taken = listNetworkNames(dependsOn).find((name) => {
    const evs = findEvsByName(world, name);
    return evs !== undefined && findSystemAttendant(world, evs) !== undefined;
  });
  return rejectIf(taken !== undefined, 'name.taken', { name: taken ?? '' });
}

/** The counterpart of Exres.dll, through which the cluster manages Exchange resources. */
export const exchangeResourceDll: ResourceDll = {
  checkNew: (world, type, dependsOn) =>
    type === SYSTEM_ATTENDANT_TYPE ? checkServerNameAvailable(world, dependsOn) : null,
  onlineChecks: exchangeOnlineChecks,
  onCreated(tx, resource, group) {
    if (!isSystemAttendant(resource)) return;
    const [name] = listNetworkNames(resource.dependsOn.map((id) => tx.get('resource', id)));
    provisionEvs(tx, resource, group, assertDefined(name));
  },
  onOnline(tx, resource, group) {
    mountStorageGroups(tx, resource, group);
    handleProtocolStarted(tx, resource, group);
  },
  onFailed: logExchangeFailure,
  onDeleted: orphanEvsDirectoryObject,
};
