import type { Command, CommandType, World } from '#domain';
import { clusterGuides } from './cluster-guides.ts';
import { exchangeGuides } from './exchange-guides.ts';
import { failoverGuides } from './failover-guides.ts';
import type { CommandPlace, Guide, TextValues } from './guide.ts';
import { roomGuides } from './room-guides.ts';
import { windowsGuides } from './windows-guides.ts';

const guides = {
  ...roomGuides,
  ...windowsGuides,
  ...clusterGuides,
  ...failoverGuides,
  ...exchangeGuides,
} satisfies Record<CommandType, unknown>;

/** The keys that the guides select in `coach:task`. */
export type TaskKey = NonNullable<
  ReturnType<Extract<(typeof guides)[CommandType], { task(...args: never): unknown }>['task']>
>;

export const getGuide = ({ type }: Command) =>
  guides[type] as Guide & { readonly place: CommandPlace | null };

/** The fields that can name the object of a command, most specific first. */
const OBJECT_FIELDS = ['part', 'port', 'device', 'disk', 'resource', 'group'];

/** Returns the names of the objects that a command changes. A server and its device have the same name. */
function listObjects(command: Command): readonly unknown[] {
  const { objects, names } = getGuide(command);
  const fields = names === undefined ? OBJECT_FIELDS : [];
  return objects?.(command) ?? fields.flatMap((field) => Reflect.get(command, field) ?? []).slice(0, 1);
}

export const haveSameObject = (a: Command, b: Command): boolean =>
  listObjects(a).some((name) => listObjects(b).includes(name));

/** Whether a trainee's command is the step that was asked for, although its values may differ. */
export function isSameAction(wanted: Command, given: Command): boolean {
  const { identity, alsoBy } = getGuide(wanted);
  if (wanted.type !== given.type) return given.type === alsoBy && haveSameObject(wanted, given);
  return (
    identity?.every((field) => wanted[field] === given[field]) ??
    (listObjects(wanted).length === 0 || haveSameObject(wanted, given))
  );
}

/** Whether a command has every value of the one that was asked for. A console can add more. */
export function hasSameValues(wanted: unknown, given: unknown): boolean {
  if (typeof wanted !== 'object' || wanted === null || typeof given !== 'object' || given === null)
    return wanted === given;
  if (Array.isArray(wanted) && wanted.length !== Reflect.get(given, 'length')) return false;
  return Object.entries(wanted).every(([key, value]) => hasSameValues(value, Reflect.get(given, key)));
}

/** Whether a command does what the one that was asked for does. A cable has no direction. */
export const isEquivalent = (wanted: Command, given: Command): boolean =>
  hasSameValues(wanted, given) ||
  (given.type === 'connectCable' && hasSameValues(wanted, { ...given, from: given.to, to: given.from }));

/** Returns where a command is issued if every console is available, or null if no control issues it. */
export const getUsualPlace = (command: Command): CommandPlace | null =>
  getGuide(command).otherPlace?.(command) || getGuide(command).place;

/** Whether a command is issued in a console that needs a domain controller. */
export const needsDirectory = (command: Command): boolean =>
  ['users-and-computers', 'group-policy', 'dns'].includes(getUsualPlace(command) ?? '');

/** A command to issue, with what its text needs from the world. `key` is null if no text fits. */
export interface Task {
  readonly command: Command;
  readonly key: string | null;
  readonly values: TextValues;
}

export function toTask(world: World, command: Command): Task {
  const { task = () => command.type, assumes = {}, values, properties } = getGuide(command);
  const key = hasSameValues(assumes, command) ? task(command, world) : null;
  const settings = Object.entries(properties?.(command) ?? {})
    .flatMap(([name, value]) => (value === undefined ? [] : `${name} = ${value}`))
    .join(', ');
  return { command, key, values: { ...values?.(command, world), ...(settings && { settings }) } };
}
