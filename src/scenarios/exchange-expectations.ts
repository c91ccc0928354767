import {
  findEvsByName,
  findNodeByName,
  getEvsMonitoringStatus,
  listExchangeVirtualServers,
  type World,
} from '#domain';
import type { ExpectationCheckResult } from './hardware.ts';
import type { Expectation } from './scenario-schema.ts';

/** Checks the Servers list in Exchange System Manager. */
export function checkServers(
  world: World,
  { exchangeServers: wanted = [] }: Expectation,
): ExpectationCheckResult {
  const found = listExchangeVirtualServers(world).map((evs) => evs.name);
  return found.join() === wanted.join() ? null : `the Exchange servers are ${found.join(', ')}`;
}

export function checkMonitoring(world: World, { monitoring, status }: Expectation): ExpectationCheckResult {
  const evs = findEvsByName(world, monitoring?.evs ?? '');
  if (evs === undefined) return `EVS ${monitoring?.evs} does not exist`;
  const { state } = getEvsMonitoringStatus(world, evs);
  return status === undefined || status === state ? null : `${evs.name} is ${state}`;
}

/** Checks the Exchange service pack of a node or an EVS. The original release is 0. */
export function checkServicePack(
  world: World,
  { servicePack: of = { evs: '' }, is }: Expectation,
): ExpectationCheckResult {
  const name = 'node' in of ? of.node : of.evs;
  const found = 'node' in of ? findNodeByName(world, name)?.exchange : findEvsByName(world, name);
  if (found == null) return `${name} has no Exchange installation`;
  const pack = found.servicePack ?? 0;
  return pack === is ? null : `${name} has service pack ${pack}`;
}
