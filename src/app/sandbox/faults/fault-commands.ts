import { type Command, faultSpecs, findAffectedObjectName, type Verdict, type World } from '#domain';
import { hasPowerButton, isDeviceOn } from '#domain/selectors';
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
export function repairFault(session: Session, active: ActiveFault): Verdict {
  const { fault, target } = active;
  if (faultSpecs[fault].heal !== undefined) return submitAll(session, [{ type: 'healFault', fault, target }]);
  const { world } = session.frame();
  const hit = findAffectedObjectName(world, fault, target) ?? '';
  const device = findTargetDevice(world, hit);
  const verdict = submitAll(session, listManualSteps(world, active, hit));
  const needsStart = (fault === 'power' || fault === 'hang') && device !== undefined && hasPowerButton(device);
  if (!verdict.ok || !needsStart || isDeviceOn(session.frame().world, device.id)) return verdict;
  return submitAll(session, [{ type: 'pressPowerButton', device: device.name }]);
}

function listManualSteps(world: World, { id, fault }: ActiveFault, hit: string): readonly Command[] {
  if (fault === 'hang') return [{ type: 'holdPowerButton', device: findTargetDevice(world, hit)?.name ?? hit }];
  if (fault === 'serviceCrash') return [{ type: 'startClusterService', node: hit }];
  if (fault === 'systemDisk') return [{ type: 'replaceSystemDisk', node: hit }];
  // The remaining faults unplug cables.
  return world.events.flatMap(({ type, data, cause }) =>
    type === 'cable.disconnected' && cause.kind === 'fault' && cause.fault === id
      ? [{ type: 'connectCable', ...data } as Command]
      : [],
  );
}
