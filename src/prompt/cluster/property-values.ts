import type { StoredProperty } from '#domain';
import { sameName } from '#domain/selectors';
import { hasUnquotedSeparator, matchesAbbreviation, splitList, stripQuotes } from '../tokens.ts';

export type PropertyFormat = StoredProperty['format'];
export type ClusterPropertyValue = StoredProperty['value'];

/** The maximum DWORD (−1). Depending on the property, it means "never" or "use the resource type's value". */
export const maxDword = 4_294_967_295;

interface FormatSpec {
  /** The suffix that selects the format, as in `=10:DWORD` (C-9). */
  readonly spelling: string;
  /** The type code shown in listings. */
  readonly code: string;
  /** Returns null if the text is invalid. `before` is the current value, which a permission list edits. */
  readonly parse: (text: string, before: ClusterPropertyValue | undefined) => ClusterPropertyValue | null;
}

export const propertyFormats: Readonly<Record<PropertyFormat, FormatSpec>> = {
  dword: { spelling: 'dword', code: 'D', parse: parseDword },
  string: { spelling: 'str[ing]', code: 'S', parse: stripQuotes },
  expandString: { spelling: 'expandstr[ing]', code: 'E', parse: stripQuotes },
  multiString: { spelling: 'multistr[ing]', code: 'M', parse: parseMultiString },
  binary: { spelling: 'binary', code: 'B', parse: parseBytes },
  ularge: { spelling: 'ularge', code: 'U', parse: (text) => parseUnsigned(text, 64)?.toString() ?? null },
  security: { spelling: 'security', code: 'B', parse: editPermissions },
};

function parseUnsigned(text: string, bits: number): bigint | null {
  const digits = stripQuotes(text).trim();
  if (!/^(\d{1,20}|0x[0-9a-f]{1,16})$/i.test(digits)) return null;
  return BigInt(digits) >> BigInt(bits) === 0n ? BigInt(digits) : null;
}

function parseDword(text: string): number | null {
  if (stripQuotes(text).trim() === '-1') return maxDword;
  const value = parseUnsigned(text, 32);
  return value === null ? null : Number(value);
}

function parseMultiString(text: string): readonly string[] {
  const parts = splitList(text).flatMap((part) => part.split(';'));
  return parts.map((part) => part.trim()).filter((part) => part !== '');
}

function parseBytes(text: string): string | null {
  const bytes = splitList(text).map((part) => parseUnsigned(part, 8)?.toString(16).padStart(2, '0'));
  return bytes.includes(undefined) ? null : bytes.join(' ');
}

/**
 * Applies `account,grant|deny|set,mask` and `account,revoke` items to an access control list. Each entry of
 * the list has the form `account,grant|deny,mask`.
 */
function editPermissions(text: string, before: ClusterPropertyValue | undefined): readonly string[] | null {
  let entries = (typeof before === 'object' ? before : []).map((entry) => entry.split(','));
  const words = [...splitList(text)];
  while (words.length > 0) {
    const [account = '', typed = ''] = words.splice(0, 2);
    const action = typed.toLowerCase();
    const mask = action === 'revoke' ? '' : (words.shift() ?? '').toUpperCase();
    if (!/^[^,]+$/.test(account) || !/^(revoke|(grant|deny|set)[RCF]+)$/.test(action + mask)) return null;
    const kind = action === 'deny' ? 'deny' : 'grant';
    const isReplaced = ([name = '', type]: readonly string[]) =>
      sameName(name, account) && (type === kind || action === 'set' || action === 'revoke');
    const rights = mask + (action === 'set' ? '' : (entries.find(isReplaced)?.[2] ?? ''));
    const merged = rights.includes('F') ? 'F' : ['R', 'C'].filter((right) => rights.includes(right)).join('');
    entries = entries.filter((entry) => !isReplaced(entry));
    if (action !== 'revoke') entries.push([account, kind, merged]);
  }
  return entries.map((entry) => entry.join(','));
}

/** Splits an optional `:FORMAT` suffix from a value. */
export function splitFormatSuffix(tail: string): readonly [text: string, format: PropertyFormat | undefined] {
  const [, text = '', suffix = ''] = /^(.*):([A-Za-z]+)$/s.exec(tail) ?? [];
  const format = (Object.keys(propertyFormats) as PropertyFormat[]).find((one) =>
    matchesAbbreviation(propertyFormats[one].spelling, suffix),
  );
  return format === undefined ? [tail, undefined] : [text, format];
}

/** Rejoins an assignment that was typed with spaces around its equals sign or after its commas. */
export function joinPropertyWords(words: readonly string[]): readonly string[] {
  const joined: string[] = [];
  for (const word of words) {
    const last = joined.at(-1) ?? '';
    const continues = /^[=,]/.test(word) || (/[=,]$/.test(last) && !hasUnquotedSeparator(word, '='));
    if (continues && last !== '') joined[joined.length - 1] = last + word;
    else joined.push(word);
  }
  return joined;
}

export function formatPropertyValue(value: ClusterPropertyValue): string {
  if (typeof value === 'number') return `${value} (0x${value.toString(16)})`;
  return typeof value === 'string' ? value : value.join('; ');
}
