import { isKerberosBroken } from '../cluster/resources/computer-objects.ts';
import type { Resource } from '../cluster/world.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { countUsersUnableToLogOn } from './directory-outage.ts';
import { mailServiceState } from './mail-state.ts';
import type { ExchangeVirtualServer } from './world.ts';

/** Lists the Network Name resources in a server's group. */
export const listEvsNetworkNames = (world: World, { group }: ExchangeVirtualServer): readonly Resource[] =>
  rows(world, 'resource').filter((row) => row.group === group && row.resourceType === 'Network Name');

/** Whether a running server's users are asked for their passwords because Kerberos fails (O-9, O-53). */
export const areUsersPromptedForPassword = (world: World, evs: ExchangeVirtualServer): boolean =>
  mailServiceState(world, evs.id) === 'up' &&
  (countUsersUnableToLogOn(evs) > 0 ||
    listEvsNetworkNames(world, evs).some((name) => isKerberosBroken(world, name)));

/** Whether the server is running with Kerberos and an intact computer object, as Exchange 2003 requires (O-1). */
export const isKerberosWorking = (world: World, evs: ExchangeVirtualServer): boolean =>
  mailServiceState(world, evs.id) === 'up' &&
  listEvsNetworkNames(world, evs).some(
    (name) => name.parameters.requireKerberos === true && !isKerberosBroken(world, name),
  );
