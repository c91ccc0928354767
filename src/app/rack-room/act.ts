import { describeReason } from '#content';
import type { Command, DeviceId, PortId, Verdict, World } from '#domain';
import { cableAt, cableFor, deviceStatus, portLink, scsiSetting } from '#domain/selectors';
import { t, translate } from '#i18n';
import type { ShelfCable } from '#rack/model';
import type { Session } from '#session';
import { notify } from './notices.ts';
import { portText } from './port-text.ts';

/** Submits a command and shows its rejection, its first warning, or an optional success message. */
export function act(
  session: Session,
  command: Command,
  done?: (world: World) => string,
  holds?: (world: World) => boolean,
): Verdict {
  const verdict = session.submit(command);
  if (!verdict.ok) {
    notify('refused', t('room:play.refused', { reason: describeReason(verdict, translate) }));
    return verdict;
  }
  const [warning] = verdict.warnings;
  if (warning !== undefined)
    notify('warning', t('room:play.warned', { reason: describeReason(warning, translate) }));
  else if (done !== undefined) notify('done', done(session.frame().world), holds);
  return verdict;
}

/** Connects two ports. `auto` selects the appropriate cable type. */
export function plugIn(session: Session, from: PortId, to: PortId, cable: ShelfCable): Verdict {
  const { world } = session.frame();
  const cableKind = cable === 'auto' ? cableFor(world, from, to) : cable;
  let link = 'none';
  return act(
    session,
    { type: 'connectCable', cableKind, from, to },
    (after) => {
      link = portLink(after, from);
      const joined = t('room:wiring.done.connected', {
        from: portText(after, from),
        to: portText(after, to),
      });
      return `${joined} ${linkWords(after, from, to)}`;
    },
    (now) => portLink(now, from) === link,
  );
}

/** Describes the new cable's link or power state, including any visible reason why it is down. */
function linkWords(world: World, from: PortId, to: PortId): string {
  const isPower = ['inlet', 'outlet'].includes(world.entities.port[from]?.portKind ?? '');
  if (portLink(world, from) === 'up') return t(`room:wiring.done.${isPower ? 'feedUp' : 'linkUp'}`);
  const dark = [from, to].flatMap((id) => {
    const port = world.entities.port[id];
    const device = port === undefined ? undefined : world.entities.device[port.device];
    const status = device === undefined ? 'on' : deviceStatus(world, device.id);
    const isDark = status === 'off' || status === 'noPower' || status === 'broken';
    return device !== undefined && isDark ? [`${device.name}: ${t(`room:wiring.status.${status}`)}`] : [];
  });
  if (dark.length > 0)
    return t(`room:wiring.done.${isPower ? 'feedDown' : 'linkDown'}`, { why: dark.join(', ') });
  const [problem] = [from, to].flatMap((id) => scsiSetting(world, id)?.problem ?? []);
  if (problem !== undefined) return t(`room:parts.bus.${problem}`);
  return t(`room:wiring.done.${isPower ? 'feedMissing' : 'linkMissing'}`);
}

/** Disconnects the cable from a port. */
export function unplug(session: Session, port: PortId): Verdict {
  return act(session, { type: 'disconnectCable', port }, (after) =>
    t('room:wiring.done.disconnected', { port: portText(after, port) }),
  );
}

export function pressPower(session: Session, device: DeviceId): void {
  const name = session.frame().world.entities.device[device]?.name;
  if (name !== undefined) act(session, { type: 'pressPowerButton', device: name });
}

/** Holds a device's power button to force it off. */
export function holdPower(session: Session, device: DeviceId): void {
  const name = session.frame().world.entities.device[device]?.name;
  if (name !== undefined) act(session, { type: 'holdPowerButton', device: name });
}

/** Replaces a server's system disk and shows a confirmation, because the LED does not change. */
export function replaceDisk(session: Session, node: string, device: string): void {
  act(session, { type: 'replaceSystemDisk', node }, () => t('room:wiring.done.diskReplaced', { device }));
}

/** Returns the port at the other end of the cable, or null if no cable is connected. */
export function otherEnd(world: World, port: PortId): PortId | null {
  const cable = cableAt(world, port);
  if (cable === undefined) return null;
  return cable.from === port ? cable.to : cable.from;
}
