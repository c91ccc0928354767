import type { World } from '#domain';
import {
  eventsSinceRunStart,
  findLastBackupTime,
  getControllerName,
  getPartState,
  groupState,
  isDeviceOn,
  isShift,
  listClusterNodes,
  listDomainControllers,
  listParts,
  listServices,
  nodeState,
  portLinkState,
  type RiskReportingMode,
  rows,
  storesOf,
  volumeAccessPath,
} from '#domain/selectors';
import { hours } from '#kernel';
import { type RiskArea, readRiskIndicator } from './failure-test/risk-indicator.ts';
import type { Trial } from './failure-test/run-trial.ts';
import { getInitialWorld } from './initial-world.ts';
import { hasOutage, needsOnlyTime } from './pace/automatic-pace.ts';
import type { Session } from './session-types.ts';

/** Something that needs attention before it causes an outage. `name` is its device, group, server or volume. */
export type OpenRisk =
  | { readonly kind: 'redundancy'; readonly area: RiskArea }
  | {
      readonly kind: 'part' | 'controller' | 'node' | 'group' | 'backup' | 'diskSpace';
      readonly name: string;
      /** The device's power supply that works, but has no input. */
      readonly unpoweredSupply?: string;
    };

/** In a year in production, a backup that is older than this has been missed at least once. */
const BACKUP_AGE_MS = hours(36);

const named = (
  kind: Exclude<OpenRisk['kind'], 'redundancy'>,
  names: readonly string[],
): readonly OpenRisk[] => [...new Set(names)].map((name) => ({ kind, name }));

/** Lists the devices whose failed part the pager has reported, until it is replaced. A cable reports nothing. */
function listDevicesWithFailedParts(world: World, monitoring: RiskReportingMode): readonly string[] {
  const states = monitoring === 'full' ? ['Failed', 'Absent', 'Predictive'] : ['Failed', 'Absent'];
  const failed = listParts(world).filter((part) => states.includes(getPartState(world, part)));
  const isReported = (name: string) =>
    world.events.findLast(
      ({ type, subject }) => subject === name && /^part\.(failed|predictive)$/.test(type),
    );
  return failed
    .filter(({ name }) => isReported(name))
    .map(({ device }) => world.entities.device[device]?.name ?? '');
}

/** A design with one feed accepts the `power` area, so only this list shows a cord that was left out. */
const listUnpoweredSupplies = (world: World, start: World): readonly OpenRisk[] =>
  listParts(world)
    .filter(
      (part) =>
        part.kind === 'supply' && getPartState(world, part) === 'Ok' && isDeviceOn(world, part.device),
    )
    .filter(({ ports }) =>
      ports.some((id) => portLinkState(start, id) === 'up' && portLinkState(world, id) !== 'up'),
    )
    .map(({ device, name }) => ({
      kind: 'part',
      name: world.entities.device[device]?.name ?? '',
      unpoweredSupply: name,
    }));

function listFailingBackups(world: World): readonly string[] {
  const events =
    rows(world, 'evs').length === 0 || world.year !== undefined ? [] : eventsSinceRunStart(world.events);
  return rows(world, 'evs').flatMap((evs) => {
    const latest = events.findLast(
      ({ type, subject }) => subject === evs.id && /^storeBackup\.(completed|failed|missed)$/.test(type),
    );
    const isOld = storesOf(evs).some(
      (store) => world.now - (findLastBackupTime(evs, store) ?? Number.NEGATIVE_INFINITY) > BACKUP_AGE_MS,
    );
    const isFailing =
      world.year === undefined ? latest?.severity === 'error' || latest?.severity === 'warning' : isOld;
    return isFailing ? evs.name : [];
  });
}

const listFillingVolumes = (world: World): readonly string[] =>
  rows(world, 'disk')
    .filter(({ number }) => rows(world, 'evs').some(({ lowSpaceDisks }) => lowSpaceDisks.includes(number)))
    .map((disk) => volumeAccessPath(world, disk));

/** No node can take over a service whose group has been deleted, but a standby node is not what it lacks. */
const hasDeletedService = (world: World): boolean =>
  listServices(world).some(({ group, users }) => users > 0 && !(group in world.entities.group));

/**
 * Lists the open risks, as far as the level's monitoring can know them. A limit that the design or the level's
 * hardware imposes is not among them. `trials` are the results of a current failure test, if there is one.
 */
export function listOpenRisks(
  { level, seed }: Pick<Session, 'level' | 'seed'>,
  world: World,
  trials: readonly Trial[] | null = null,
): readonly OpenRisk[] {
  const { monitoring = 'full' } = level;
  if (monitoring === 'none') return [];
  const isYear = world.year !== undefined;
  const areas = readRiskIndicator(world, monitoring, isYear ? null : trials).fixable.filter(
    (area) => area !== 'node' || !hasDeletedService(world),
  );
  const controllers = listDomainControllers(world).filter(
    ({ device }) => device in world.entities.device && !isDeviceOn(world, device),
  );
  const isServing = rows(world, 'evs').length > 0 || world.cluster !== null;
  const nodes = areas.includes('node')
    ? []
    : listClusterNodes(world).filter(({ id }) => nodeState(world, id) === 'Down');
  const groups = rows(world, 'group').filter((group) => groupState(world, group) === 'Failed');
  return [
    ...areas.map((area) => ({ kind: 'redundancy', area }) as const),
    ...named('part', listDevicesWithFailedParts(world, monitoring)),
    ...(isYear ? listUnpoweredSupplies(world, getInitialWorld(level, seed)) : []),
    ...named('controller', isServing ? controllers.map((one) => getControllerName(world, one)) : []),
    ...named(
      'node',
      nodes.map(({ name }) => name),
    ),
    ...named(
      'group',
      groups.map(({ name }) => name),
    ),
    ...named('backup', listFailingBackups(world)),
    ...named('diskSpace', listFillingVolumes(world)),
  ];
}

/** Whether a shift's planned work is done, and its screen shows nothing that needs attention. */
export const isQuietShift = (session: Pick<Session, 'level' | 'seed'>, world: World): boolean =>
  isShift(world.goal) &&
  session.level.monitoring !== 'none' &&
  needsOnlyTime(world) &&
  !hasOutage(world) &&
  listOpenRisks(session, world).length === 0;
