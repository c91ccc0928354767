import type { Command, CommandOf, CommandType, World } from '#domain';
import { findPart, getBayOfPart, getSparesCart } from '#domain/selectors';
import { t } from '#i18n';
import { formatPortName } from '#report';
import { findCommandDevice } from '#session';
import { formatPartName, formatRemovedPart, formatSpare } from '../rack-room/part-text.ts';
import type { Guidance } from './guidance.ts';
import { pointAtCall } from './point-at-call.ts';
import {
  pointAtBreaker,
  pointAtInstallation,
  pointAtLun,
  pointAtOrder,
  pointAtRemoval,
} from './point-at-repair.ts';
import { pointAtCable, pointAtPlug, pointAtPowerButton, type RoomGuidanceContext } from './point-in-room.ts';

/** The control for a command outside the consoles: how to point at it, and how to say the same in words. */
interface RoomControl<C = Command> {
  point(context: RoomGuidanceContext, command: C): Guidance | null;
  describe?(command: C, world: World): string;
}

function describeInstallation(
  { part, sizeGb, removed }: Omit<CommandOf<'installPart'>, 'type'>,
  world: World,
) {
  const slot = findPart(world, part);
  if (slot === undefined) return '';
  const pulled = getSparesCart(world).removed.find(({ label }) => label === removed);
  const size = slot.kind === 'drive' ? (sizeGb ?? getBayOfPart(world, slot).sizeGb) : undefined;
  const spare =
    pulled === undefined ? formatSpare({ kind: slot.kind, sizeGb: size }) : formatRemovedPart(pulled);
  const [port] = slot.ports;
  if (slot.kind === 'cable' && port !== undefined)
    return t('coach:replaceCable', { spare, port: formatPortName(world, port) });
  return t(pulled === undefined ? 'coach:installSpare' : 'coach:installRemoved', {
    spare,
    part: formatPartName(part),
  });
}

function powerButton(action: 'press' | 'hold'): RoomControl {
  const name = (command: Command, world: World) => findCommandDevice(world, command)?.name ?? '';
  return {
    point: (context, command) =>
      pointAtPowerButton(context, name(command, context.session.frame().world), action),
    describe: (command, world) => t(`coach:power.${action}`, { device: name(command, world) }),
  };
}

const controls: { readonly [T in CommandType]?: RoomControl<CommandOf<T>> } = {
  connectCable: {
    point: pointAtCable,
    describe: ({ from, to }, world) =>
      t('coach:drag', { from: formatPortName(world, from), to: formatPortName(world, to) }),
  },
  disconnectCable: {
    point: (context, { port }) => pointAtPlug(context, port),
    describe: ({ port }, world) => t('coach:unplug', { port: formatPortName(world, port) }),
  },
  pressPowerButton: powerButton('press'),
  shutDownComputer: powerButton('press'),
  holdPowerButton: powerButton('hold'),
  resetBreaker: { point: pointAtBreaker, describe: ({ device }) => t('coach:breaker', { device }) },
  removePart: {
    point: pointAtRemoval,
    // One action removes a cable and installs its replacement.
    describe: ({ part }, world) =>
      findPart(world, part)?.kind === 'cable'
        ? describeInstallation({ part }, world)
        : t('coach:removeToCart', { part: formatPartName(part) }),
  },
  installPart: { point: pointAtInstallation, describe: describeInstallation },
  orderPart: {
    point: (_, command) => pointAtOrder(command),
    describe: (command) => t('coach:orderSpare', { spare: formatSpare(command) }),
  },
  enableArrayDisk: { point: pointAtLun, describe: ({ disk }) => t('coach:enableLun', { disk }) },
  callTechnician: { point: ({ session }, command) => pointAtCall(session.frame().world, command) },
};

export const findRoomControl = ({ type }: Command) => controls[type] as RoomControl | undefined;
