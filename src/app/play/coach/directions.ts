import type { Command, CommandOf, CommandType, World } from '#domain';
import { findPart, getBayOfPart, getSparesCart } from '#domain/selectors';
import { t } from '#i18n';
import { formatPartName, formatRemovedPart, formatSpare } from '../rack-room/part-text.ts';
import { formatPortName } from '../rack-room/port-text.ts';
import { findCommandDevice } from './command-targets.ts';
import type { ConsolePath } from './console-path-model.ts';
import { findConsolePath } from './console-paths.ts';
import { summarizeDialog, summarizeLaunch, summarizeMenu } from './console-summary.ts';
import { describePlace, findPlace, findRackSide, type Tools } from './find-place.ts';
import { type Directions, findWrittenDirections } from './task-text.ts';

function describeConsolePath(path: ConsolePath): Directions {
  const { what, values = [] } = summarizeDialog(path);
  const hasDialog = path.question !== undefined || path.dialogs.some((title) => title !== '');
  const sentences = [
    summarizeLaunch(path).what,
    path.connectDialog !== undefined && t('coach:connectIfAsked'),
    path.menu !== undefined && summarizeMenu(path).what,
    values.length > 0 && what,
    hasDialog && t('coach:confirmAll'),
  ];
  return {
    how: sentences.filter(Boolean).join(' '),
    values: values.map(({ label, value }) => ({ label, value })),
  };
}

function describeInstallation(world: World, { part, sizeGb, removed }: CommandOf<'installPart'>): string {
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

type ActionText<T extends CommandType> = (command: CommandOf<T>, world: World) => string;

const describePress: ActionText<'pressPowerButton' | 'shutDownComputer'> = (command, world) =>
  t('coach:power.press', { device: findCommandDevice(world, command)?.name ?? '' });

/** The actions that the coach highlights on the racks. */
const rackActions: { readonly [T in CommandType]?: ActionText<T> } = {
  connectCable: ({ from, to }, world) =>
    t('coach:drag', { from: formatPortName(world, from), to: formatPortName(world, to) }),
  disconnectCable: ({ port }, world) => t('coach:unplug', { port: formatPortName(world, port) }),
  pressPowerButton: describePress,
  shutDownComputer: describePress,
  holdPowerButton: ({ device }) => t('coach:power.hold', { device }),
  resetBreaker: ({ device }) => t('coach:breaker', { device }),
  // One action removes a cable and installs its replacement.
  removePart: ({ part }, world) =>
    findPart(world, part)?.kind === 'cable'
      ? describeInstallation(world, { type: 'installPart', part })
      : t('coach:removeToCart', { part: formatPartName(part) }),
  installPart: (command, world) => describeInstallation(world, command),
};

function describeRoomAction(world: World, command: Command): string | undefined {
  if (command.type === 'orderPart') return t('coach:orderSpare', { spare: formatSpare(command) });
  if (command.type === 'enableArrayDisk') {
    const device = findCommandDevice(world, command)?.name ?? '';
    return `${t('coach:openSettings', { device })} ${t('coach:enableLun', { disk: command.disk })}`;
  }
  const action = (rackActions[command.type] as ActionText<CommandType> | undefined)?.(command, world);
  return action && `${t(`coach:side.${findRackSide(world, command)}`)} ${action}`;
}

/**
 * Returns complete text-only directions for a command. Returns null if the level offers no way to issue it, or
 * if Help does not propose it for any built-in level.
 */
export function describeDirections(world: World, command: Command, tools?: Tools): Directions | null {
  const place = findPlace(world, command, tools);
  if (place === null) return null;
  const written = findWrittenDirections(world, command, place);
  if (written !== null) return written;
  const path = findConsolePath(world, command);
  if (path !== null) return describeConsolePath(path);
  const how = describeRoomAction(world, command);
  return how ? { how, values: [] } : null;
}

/** Returns a command's directions or, if it has none, its place. */
export const describeAction = (world: World, command: Command, tools?: Tools): Directions =>
  describeDirections(world, command, tools) ?? { how: describePlace(world, command, tools), values: [] };
