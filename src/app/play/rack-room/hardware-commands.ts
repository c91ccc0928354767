import { describeReason } from '#content';
import type { Command, DeviceId, PortId, Reason, World } from '#domain';
import {
  deviceOperatingStatus,
  findCableAtPort,
  getScsiPortStatus,
  portLinkState,
  recommendCableKind,
} from '#domain/selectors';
import { t, translate } from '#i18n';
import type { SelectedCableKind } from '#rack/model';
import { formatPortName } from '#report';
import { getLevelActivity, type Session, type SubmitResult } from '#session';
import { whenApplied } from '../../game/when-applied.ts';
import { showNotice } from '../messages/notices.ts';

/** Shows a rejection or warning. */
function showReason(kind: 'refused' | 'warning', reason: Reason): void {
  const key = kind === 'refused' ? 'room:play.refused' : 'room:play.warned';
  showNotice(kind, t(key, { reason: describeReason(reason, translate) }));
}

/** Submits a command and shows its rejection, its first warning, or an optional success message. */
export function submitWithFeedback(
  session: Session,
  command: Command,
  successText?: (world: World) => string,
  isStillTrue?: (world: World) => boolean,
): SubmitResult {
  const submitted = session.submit(command);
  whenApplied(submitted, (result) => {
    if (!result.ok) return showReason('refused', result);
    const [warning] = result.warnings;
    if (warning !== undefined) showReason('warning', warning);
    else if (successText !== undefined)
      showNotice('routine', successText(session.frame().world), isStillTrue);
  });
  return submitted;
}

/** Connects two ports. `auto` selects the appropriate cable type. */
export function plugInCable(
  session: Session,
  from: PortId,
  to: PortId,
  cable: SelectedCableKind,
): SubmitResult {
  const { world } = session.frame();
  const cableKind = cable === 'auto' ? recommendCableKind(world, from, to) : cable;
  let link = 'none';
  return submitWithFeedback(
    session,
    { type: 'connectCable', cableKind, from, to },
    (after) => {
      link = portLinkState(after, from);
      const connectedText = t('room:wiring.done.connected', {
        from: formatPortName(after, from),
        to: formatPortName(after, to),
      });
      // In a design challenge, the servers stay off until the design is built.
      if (!getLevelActivity(session.level).hasSimulation) return connectedText;
      return `${connectedText} ${describeLinkState(after, from, to)}`;
    },
    (current) => portLinkState(current, from) === link,
  );
}

/** Describes the new cable's link or power state, including any visible reason why it is down. */
function describeLinkState(world: World, from: PortId, to: PortId): string {
  const isPower = ['inlet', 'outlet'].includes(world.entities.port[from]?.portKind ?? '');
  if (portLinkState(world, from) === 'up') return t(`room:wiring.done.${isPower ? 'feedUp' : 'linkUp'}`);
  const inactiveDevices = [from, to].flatMap((id) => {
    const port = world.entities.port[id];
    const device = port === undefined ? undefined : world.entities.device[port.device];
    const status = device === undefined ? 'on' : deviceOperatingStatus(world, device.id);
    const isInactive = status === 'off' || status === 'noPower' || status === 'broken';
    return device !== undefined && isInactive ? [`${device.name}: ${t(`room:wiring.status.${status}`)}`] : [];
  });
  if (inactiveDevices.length > 0)
    return t(`room:wiring.done.${isPower ? 'feedDown' : 'linkDown'}`, { why: inactiveDevices.join(', ') });
  const [problem] = [from, to].flatMap((id) => getScsiPortStatus(world, id)?.problem ?? []);
  if (problem !== undefined) return t(`room:parts.bus.${problem}`);
  return t(`room:wiring.done.${isPower ? 'feedMissing' : 'linkMissing'}`);
}

/** Disconnects the cable from a port. */
export function unplugCable(session: Session, port: PortId): SubmitResult {
  return submitWithFeedback(session, { type: 'disconnectCable', port }, (after) =>
    t('room:wiring.done.disconnected', { port: formatPortName(after, port) }),
  );
}

export function submitPowerButtonPress(session: Session, device: DeviceId): void {
  const name = session.frame().world.entities.device[device]?.name;
  if (name !== undefined) submitWithFeedback(session, { type: 'pressPowerButton', device: name });
}

/** Holds a device's power button to force it off. */
export function submitPowerButtonHold(session: Session, device: DeviceId): void {
  const name = session.frame().world.entities.device[device]?.name;
  if (name !== undefined) submitWithFeedback(session, { type: 'holdPowerButton', device: name });
}

/** Replaces a server's system disk and shows a confirmation, because the LED does not change. */
export function submitSystemDiskReplacement(session: Session, node: string, device: string): void {
  submitWithFeedback(session, { type: 'replaceSystemDisk', node }, () =>
    t('room:wiring.done.diskReplaced', { device }),
  );
}

/** Returns the port at the other end of the cable, or null if no cable is connected. */
export function findConnectedPort(world: World, port: PortId): PortId | null {
  const cable = findCableAtPort(world, port);
  if (cable === undefined) return null;
  return cable.from === port ? cable.to : cable.from;
}
