// Evaluates the facts of findings from the engine's state, independently of the session layer.
import { faultSpecs, hasWeakness, type World } from '#domain';
import {
  areObjectivesMet,
  computerState,
  countUsersDown,
  getRaidState,
  getSparesCart,
  groupState,
  hasLostMail,
  isKeptDismounted,
  isUndone,
  isWindowsRunning,
  listAllStores,
  listOpenMissingParts,
  listPlanDeviations,
  listRaidDisks,
  listUnfixedCauses,
  lostUserMs,
  nodeState,
  quorumResource,
  rows,
  storesOf,
} from '#domain/selectors';
import { serializeCanonical } from '#kernel';
import type { Fact } from '#session';

type FactOf<Kind extends Fact['kind']> = Extract<Fact, { kind: Kind }>;

const named = <Table extends 'device' | 'node' | 'group' | 'resource'>(
  world: World,
  table: Table,
  name: string,
) => rows(world, table).find((row) => (row as { name: string }).name === name);

function findPeer(world: World, port: string) {
  const cable = rows(world, 'cable').find(({ from, to }) => from === port || to === port);
  return cable && world.entities.port[cable.from === port ? cable.to : cable.from];
}

const listPorts = (world: World, device: string) =>
  rows(world, 'port').filter(({ id }) => id.startsWith(`${device}/`));

function listSuppliers(world: World, inlet: string, depth = 0): readonly string[] {
  const name = findPeer(world, inlet)?.id.split('/')[0];
  if (name === undefined || depth > 8) return [];
  const inlets = listPorts(world, name).filter(({ portKind }) => portKind === 'inlet');
  return [name, ...inlets.flatMap(({ id }) => listSuppliers(world, id, depth + 1))];
}

function isMiswired(world: World, { cables, subject, source = '' }: FactOf<'wiring'>): boolean {
  const pattern = { power: /\/psu/, network: /\/nic/, storage: /\/(hba|scsi)/ }[cables];
  const ports = listPorts(world, subject).filter(({ id }) => pattern.test(id));
  if (cables === 'power')
    return ports.length > 1 && ports.every(({ id }) => listSuppliers(world, id).includes(source));
  const paths = ports.flatMap(({ id }) => {
    const peer = findPeer(world, id);
    const device = peer && world.entities.device[peer.device];
    if (!peer || !device) return id;
    const isCrossover = rows(world, 'cable').some(
      (one) => one.cableKind === 'crossover' && [one.from, one.to].includes(id),
    );
    if (device.deviceKind === 'domainController' || (device.deviceKind === 'server' && !isCrossover))
      return [];
    return device.uplink ? 'public' : device.deviceKind === 'storageArray' ? peer.id.slice(0, -1) : device.id;
  });
  return new Set(paths).size < Math.min(2, ports.length);
}

function hasDamage(world: World, { damage, subject }: FactOf<'damage'>): boolean {
  const [device, node, group] = [
    named(world, 'device', subject),
    named(world, 'node', subject),
    named(world, 'group', subject),
  ];
  const stores = rows(world, 'evs')
    .flatMap(storesOf)
    .filter(({ store }) => store.name === subject);
  switch (damage) {
    case 'groupStopped':
      return group !== undefined && groupState(world, group) !== 'Online';
    case 'deviceOff':
      return (
        device !== undefined &&
        (!device.switchedOn || (node !== undefined && computerState(world, node.id) === 'off'))
      );
    case 'serverHung':
      return node !== undefined && computerState(world, node.id) === 'hung';
    case 'nodeStopped':
      return node !== undefined && isWindowsRunning(world, node.id) && nodeState(world, node.id) === 'Down';
    case 'cableUnplugged':
      return findPeer(world, subject) === undefined;
    case 'connectionDisabled':
      return rows(world, 'nic').some(({ port, disabled }) => port === subject && disabled);
    case 'breakerTripped':
      return device?.tripped === true;
    case 'partPulled':
      return getSparesCart(world).removed.some(({ from }) => from === subject);
    case 'diskDynamic':
      return rows(world, 'disk').some(({ number, dynamic }) => String(number) === subject && dynamic);
    case 'lunFailed':
      return listRaidDisks(world).some(
        (disk) => String(disk.number) === subject && getRaidState(world, disk) === 'Failed',
      );
    case 'restorePending':
      return rows(world, 'evs')
        .flatMap(listAllStores)
        .some(({ store }) => store.name === subject && store.file?.pendingRestore !== undefined);
    case 'storeDismounted':
      return stores.some(({ store }) => isKeptDismounted(world, store));
    case 'logDriveFull':
      return rows(world, 'evs').some(
        ({ name, storageGroups }) => name === subject && storageGroups.some(({ halted }) => halted),
      );
    default:
      throw new Error(`The checker does not know the damage ${damage}`);
  }
}

function hasConflict(world: World, { conflict, subject, actual, step }: FactOf<'conflict'>): boolean {
  const resource = named(world, 'resource', subject);
  const node = 'node' in step ? named(world, 'node', step.node ?? '') : undefined;
  return {
    misplaced: findPeer(world, subject)?.id === actual,
    wrongGroup: resource !== undefined && world.entities.group[resource.group]?.name === actual,
    wrongType: resource?.resourceType === actual,
    wrongQuorum: quorumResource(world)?.name === actual,
    wrongAddress: rows(world, 'nic').some((nic) => nic.node === node?.id && nic.address === actual),
    wrongName: world.cluster?.name === actual,
    wrongDrive: rows(world, 'evs')
      .flatMap(({ storageGroups }) => storageGroups.flatMap(({ stores }) => stores))
      .some(({ name, database }) => name === subject && database.toUpperCase().startsWith(actual)),
    wrongEdition: node?.edition === actual,
  }[conflict];
}

function isWeak(world: World, { weakness, subject, deviation }: FactOf<'weakness'>): boolean {
  if (deviation === undefined) return hasWeakness(world, { weakness, subject });
  const plans = [world.goal.handover, ...world.goal.objectives].flatMap(({ plan }) =>
    listPlanDeviations(world, plan),
  );
  return [...plans, ...listOpenMissingParts(world)].some(
    (one) => serializeCanonical(one) === serializeCanonical(deviation),
  );
}

export function isFactTrue(world: World, fact: Fact): boolean {
  const objectives = world.goal.objectives.filter(({ id }) => id !== 'never');
  switch (fact.kind) {
    case 'weakness':
      return isWeak(world, fact);
    case 'wiring':
      return isMiswired(world, fact);
    case 'damage':
      return hasDamage(world, fact);
    case 'conflict':
      return hasConflict(world, fact);
    case 'fault': {
      const { isPresent, healed } = faultSpecs[fact.faultKind];
      const willReturn = rows(world, 'fault').some(
        ({ state, hit }) => state === 'resting' && hit === fact.hit,
      );
      return willReturn || (isPresent?.(world, fact.hit) ?? !healed(world, fact.hit));
    }
    case 'cause':
      return listUnfixedCauses(world).some(({ id }) => id === fact.cause);
    case 'objective':
      if (fact.objective === null)
        return !areObjectivesMet({ ...world, goal: { ...world.goal, objectives } });
      return objectives.some((one) => one.id === fact.objective && (one.metAt === null || isUndone(one)));
    case 'downtime':
      return world.goal.outcome !== 'won' || lostUserMs(world) >= fact.userMs;
    case 'usersDown':
      return countUsersDown(world) > 0;
    case 'mailMissing':
      return hasLostMail(world);
  }
}
