import type { Translate } from '#i18n';
import type { AssertTranslated, TranslationKeyOf } from './message-key.ts';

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
const builtInNames = [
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

type BuiltInName = (typeof builtInNames)[number];

const complete: AssertTranslated<BuiltInName, TranslationKeyOf<'values', 'ownName'>> = true;

const PROGRAM_FILES = 'C:\\Program Files';

const textOf = (name: BuiltInName, translate: Translate): string =>
  complete && translate(`values:ownName.${name}`, {});

const isSame = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

/** Localizes the name of a built-in group or account. Other names are returned unchanged. */
export function localizeBuiltInName(name: string, translate: Translate): string {
  const known = builtInNames.find((builtIn) => builtIn === name);
  return known === undefined ? name : textOf(known, translate);
}

/**
 * Converts a localized or English built-in name to the form stored in commands. A domain prefix is preserved.
 */
export function toCanonicalAccountName(typed: string, translate: Translate): string {
  return typed.replace(
    /[^\\]+$/,
    (name) =>
      builtInNames.find((builtIn) => isSame(builtIn, name) || isSame(textOf(builtIn, translate), name)) ??
      name,
  );
}

/** Localizes the administrator group names in the data of an event or rejection reason. */
export function localizeBuiltInGroupParams<T extends Readonly<Record<string, string | number | boolean>>>(
  data: T,
  translate: Translate,
): T {
  const isGroup = (value: unknown) => administratorGroups.some((group) => group === value);
  if (!Object.values(data).some(isGroup)) return data;
  return Object.fromEntries(
    Object.entries(data).map(([field, value]) => [
      field,
      isGroup(value) ? localizeBuiltInName(String(value), translate) : value,
    ]),
  ) as T;
}

/** Localizes the Program Files folder in a path. */
export function localizeWindowsPath(path: string, translate: Translate): string {
  return replaceLeadingFolder(path, PROGRAM_FILES, translate('values:programFiles', {}));
}

/** Converts a localized path to the English form stored in commands. */
export function toCanonicalWindowsPath(path: string, translate: Translate): string {
  return replaceLeadingFolder(path, translate('values:programFiles', {}), PROGRAM_FILES);
}

/** Replaces the leading folder `from` with `to`. */
function replaceLeadingFolder(path: string, from: string, to: string): string {
  const rest = path.slice(from.length);
  return isSame(path.slice(0, from.length), from) && /^(\\|$)/.test(rest) ? `${to}${rest}` : path;
}
