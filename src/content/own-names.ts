import type { Translate } from '#i18n';
import type { Complete, KeyOf } from './message-key.ts';

/** The administrator groups that can appear in events, rejection reasons and commands. */
const administratorGroups = [
  'Administrators',
  'Domain Admins',
  'Enterprise Admins',
  'Schema Admins',
] as const;

/**
 * Built-in groups and accounts whose names Windows localizes. Commands, files and saves always use the
 * English names.
 */
const ownNames = [
  ...administratorGroups,
  'Account Operators',
  'Backup Operators',
  'Domain Computers',
  'Domain Controllers',
  'Domain Users',
  'Guest',
  'Guests',
  'Power Users',
  'Print Operators',
  'Remote Desktop Users',
  'Server Operators',
  'Users',
] as const;

type OwnName = (typeof ownNames)[number];

const complete: Complete<OwnName, KeyOf<'events', 'ownName'>> = true;

const programs = 'C:\\Program Files';

const textOf = (name: OwnName, translate: Translate): string =>
  complete && translate(`events:ownName.${name}`, {});

const isSame = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

/** Localizes the name of a built-in group or account. Other names are returned unchanged. */
export function ownName(name: string, translate: Translate): string {
  const known = ownNames.find((own) => own === name);
  return known === undefined ? name : textOf(known, translate);
}

/**
 * Converts a localized or English built-in name to the form stored in commands. A domain prefix is preserved.
 */
export function keptName(typed: string, translate: Translate): string {
  return typed.replace(
    /[^\\]+$/,
    (name) => ownNames.find((own) => isSame(own, name) || isSame(textOf(own, translate), name)) ?? name,
  );
}

/** Localizes the administrator group names in the data of an event or rejection reason. */
export function withOwnNames<T extends Readonly<Record<string, string | number | boolean>>>(
  data: T,
  translate: Translate,
): T {
  const isGroup = (value: unknown) => administratorGroups.some((group) => group === value);
  if (!Object.values(data).some(isGroup)) return data;
  return Object.fromEntries(
    Object.entries(data).map(([field, value]) => [
      field,
      isGroup(value) ? ownName(String(value), translate) : value,
    ]),
  ) as T;
}

/** Localizes the Program Files folder in a path. */
export function ownPath(path: string, translate: Translate): string {
  return inFolder(path, programs, translate('events:programFiles', {}));
}

/** Converts a localized path to the English form stored in commands. */
export function keptPath(path: string, translate: Translate): string {
  return inFolder(path, translate('events:programFiles', {}), programs);
}

/** Replaces the leading folder `from` with `to`. */
function inFolder(path: string, from: string, to: string): string {
  const rest = path.slice(from.length);
  return isSame(path.slice(0, from.length), from) && /^(\\|$)/.test(rest) ? `${to}${rest}` : path;
}
