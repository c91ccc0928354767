import { type Command, faultSpecs, findAffectedObjectName, type Verdict } from '#domain';
import { hasPower, hasPowerButton, isDeviceOn } from '#domain/selectors';
import type { Session } from '#session';
import { type ActiveFault, findTargetDevice } from './active-faults.ts';
import type { FaultOffer } from './fault-offers.ts';

const accepted: Verdict = { ok: true, warnings: [] };

/** Submits commands until one is rejected. A rejected command is not logged, so Undo never offers it. */
function submitAll(session: Session, commands: readonly Command[]): Verdict {
  for (const command of commands) {
    const verdict = session.query(command);
    if (!verdict.ok) return verdict;
    const isFaultCommand = command.type === 'injectFault' || command.type === 'healFault';
    session.submit(command, isFaultCommand ? 'instructor' : 'trainee:1');
  }
  return accepted;
}

export function injectFaults(session: Session, offer: FaultOffer): Verdict {
  return submitAll(
    session,
    offer.map((one) => ({ type: 'injectFault', ...one })),
  );
}

/** Repairs a fault. If the engine has no repair for it, performs the steps that an administrator would. */
export function repairFault(session: Session, { id, fault, target }: ActiveFault): Verdict {
  if (faultSpecs[fault].heal !== undefined) return submitAll(session, [{ type: 'healFault', fault, target }]);
  if (fault === 'cable') return reconnectCables(session, id);
  const { world } = session.frame();
  const hit = findAffectedObjectName(world, fault, target) ?? '';
  const device = findTargetDevice(world, hit);
  if (device === undefined) return accepted;
  const isOn = () => isDeviceOn(session.frame().world, device.id);
  const turnOff: readonly Command[] = isOn() ? [{ type: 'holdPowerButton', device: device.name }] : [];
  const replaceDisk: readonly Command[] =
    fault === 'systemDisk' ? [{ type: 'replaceSystemDisk', node: hit }] : [];
  const verdict =
    fault === 'power' ? reconnectCables(session, id) : submitAll(session, [...turnOff, ...replaceDisk]);
  const canTurnOn = hasPowerButton(device) && hasPower(session.frame().world, device.id) && !isOn();
  return verdict.ok && canTurnOn
    ? submitAll(session, [{ type: 'pressPowerButton', device: device.name }])
    : verdict;
}

/** Reconnects the cables that a fault unplugged. One power cord is enough if the other outlet is now in use. */
function reconnectCables(session: Session, faultId: string): Verdict {
  const commands = session
    .frame()
    .world.events.flatMap(({ type, data, cause }) =>
      type === 'cable.disconnected' && cause.kind === 'fault' && cause.fault === faultId
        ? [{ type: 'connectCable', ...data } as Command]
        : [],
    );
  const possible = commands.filter((command) => session.query(command).ok);
  return submitAll(session, possible.length > 0 ? possible : commands);
}
