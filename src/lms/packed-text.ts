import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { dictionary1 } from './dictionary-1.ts';

/** Compression dictionaries, keyed by the first character of the packed text. Never remove an old one. */
const DICTIONARIES: Readonly<Record<string, string>> = { '1': dictionary1 };
const VERSION = '1';

/** Compresses a JSON value into a base64url string with a version prefix. */
export function packValue(value: unknown): string {
  const bytes = deflateSync(strToU8(JSON.stringify(value, typeFirst)), {
    level: 9,
    dictionary: strToU8(dictionary1),
  });
  const text = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return VERSION + text.replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/**
 * Decodes the output of `packValue` from this or an earlier release. Returns undefined for any other input.
 */
export function unpackValue(text: string): unknown {
  const dictionary = DICTIONARIES[text.charAt(0)];
  if (dictionary === undefined) return undefined;
  try {
    const bytes = atob(text.slice(1).replaceAll('-', '+').replaceAll('_', '/'));
    const packed = Uint8Array.from(bytes, (byte) => byte.charCodeAt(0));
    return JSON.parse(strFromU8(inflateSync(packed, { dictionary: strToU8(dictionary) })));
  } catch {
    return undefined;
  }
}

/** Sorts object fields into the order that the compression dictionary uses. */
function typeFirst(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const { type, ...rest } = value as Readonly<Record<string, unknown>>;
  const fields = Object.entries(rest).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(type === undefined ? fields : [['type', type], ...fields]);
}
