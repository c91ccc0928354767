import { type Command, type CommandResult, faultSpecs, findAffectedObjectName } from '#domain';
import {
  findEvsByName,
  findTargetDevice,
  getHostName,
  hasPower,
  hasPowerButton,
  isDeviceOn,
  isKeptDismounted,
  listSiteDevices,
  storesOf,
} from '#domain/selectors';
import { type ActiveFault, getActor, type Session } from '#session';
import type { FaultOffer } from './fault-offers.ts';

const accepted: CommandResult = { ok: true, warnings: [] };

/** Submits commands until one is rejected. A rejected command is not logged, so Undo never offers it. */
function submitAll(session: Session, commands: readonly Command[]): CommandResult {
  for (const command of commands) {
    const result = session.query(command);
    if (!result.ok) return result;
    session.submit(command, getActor(command));
  }
  return accepted;
}

export function injectFaults(session: Session, offer: FaultOffer): CommandResult {
  return submitAll(
    session,
    offer.map((one) => ({ type: 'injectFault', ...one })),
  );
}

/** Repairs a fault. If the engine has no repair for it, performs the steps that an administrator would. */
export function submitFaultRepair(session: Session, { id, fault, target }: ActiveFault): CommandResult {
  const heal: readonly Command[] =
    faultSpecs[fault].heal === undefined ? [] : [{ type: 'healFault', fault, target }];
  if (target.kind === 'evs' && faultSpecs[fault].leavesStoresDismounted) {
    const result = submitAll(session, heal);
    return result.ok ? mountStores(session, target.evs) : result;
  }
  if (target.kind === 'site') return restoreSite(session, heal, target.site);
  if (target.kind === 'part') return repairPart(session, heal, target.part);
  // A server stays off after a device failure, so that repair continues below.
  const isHealEnough = heal.length > 0 && fault !== 'switch';
  // The engine explains why a fault on a server has no automatic repair.
  if (isHealEnough || target.kind === 'evs')
    return submitAll(session, [{ type: 'healFault', fault, target }]);
  if (fault === 'cable') return reconnectCables(session, id);
  const { world } = session.frame();
  const hit = findAffectedObjectName(world, fault, target) ?? '';
  const device = findTargetDevice(world, hit);
  if (device === undefined) return accepted;
  const isOn = () => isDeviceOn(session.frame().world, device.id);
  const turnOff: readonly Command[] = isOn() ? [{ type: 'holdPowerButton', device: device.name }] : [];
  const replaceDisk: readonly Command[] =
    fault === 'systemDisk' ? [{ type: 'replaceSystemDisk', node: hit }] : [];
  const result =
    fault === 'power'
      ? reconnectCables(session, id)
      : submitAll(session, [...turnOff, ...heal, ...replaceDisk]);
  const canTurnOn = hasPowerButton(device) && hasPower(session.frame().world, device.id) && !isOn();
  return result.ok && canTurnOn
    ? submitAll(session, [{ type: 'pressPowerButton', device: device.name }])
    : result;
}

/** Repairs a part, and turns on a server that has stayed off because the part was its only source of power. */
function repairPart(session: Session, heal: readonly Command[], name: string): CommandResult {
  const { world } = session.frame();
  const device = findTargetDevice(world, name.split('/', 1).join());
  const result = submitAll(session, heal);
  if (!result.ok || device === undefined || hasPower(world, device.id)) return result;
  const after = session.frame().world;
  const canTurnOn = hasPowerButton(device) && hasPower(after, device.id) && !isDeviceOn(after, device.id);
  return canTurnOn ? submitAll(session, [{ type: 'pressPowerButton', device: device.name }]) : result;
}

/** Restores a site and turns on its servers, which stay off after a power loss. */
function restoreSite(session: Session, heal: readonly Command[], site: string): CommandResult {
  const result = submitAll(session, heal);
  if (!result.ok) return result;
  const { world } = session.frame();
  const commands = listSiteDevices(world, site)
    .filter(({ deviceKind, switchedOn }) => deviceKind === 'server' && !switchedOn)
    .map(({ name }): Command => ({ type: 'pressPowerButton', device: name }));
  return submitAll(
    session,
    commands.filter((command) => session.query(command).ok),
  );
}

/** Mounts the dismounted stores that can be mounted. A store without files would come back empty, so it is left. */
function mountStores(session: Session, server: string): CommandResult {
  const { world } = session.frame();
  const evs = findEvsByName(world, server);
  if (evs === undefined) return accepted;
  const node = getHostName(world, evs);
  const commands = storesOf(evs)
    .filter(({ store }) => isKeptDismounted(world, store) && store.file !== null)
    .map(
      ({ group, store }): Command => ({
        type: 'mountStore',
        node,
        server,
        storageGroup: group.name,
        store: store.name,
      }),
    );
  return submitPossible(session, commands);
}

/** Submits the commands that are allowed. If none is, returns the first rejection. */
function submitPossible(session: Session, commands: readonly Command[]): CommandResult {
  const possible = commands.filter((command) => session.query(command).ok);
  return submitAll(session, possible.length > 0 ? possible : commands);
}

/** Reconnects the cables that a fault unplugged. One power cord is enough if the other outlet is now in use. */
function reconnectCables(session: Session, faultId: string): CommandResult {
  const commands = session
    .frame()
    .world.events.flatMap(({ type, data, cause }) =>
      type === 'cable.disconnected' && cause.kind === 'fault' && cause.fault === faultId
        ? [{ type: 'connectCable', ...data } as Command]
        : [],
    );
  return submitPossible(session, commands);
}
