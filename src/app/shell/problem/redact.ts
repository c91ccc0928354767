/** The values that a report must not contain. */
export interface Secrets {
  readonly names: readonly string[];
  /** Tokens, PINs and seat IDs. */
  readonly tokens: readonly string[];
}

const REMOVED = '[removed]';
/** A shorter part of a name occurs inside too many other words, so it matches only as a whole word. */
const MIN_SUBSTRING_LENGTH = 4;
const URL_PATTERN = /\b(?:blob:)?(?:https?|wss?|file):\/\/[^\s)'"]+/g;
/** A route's parameters can be PINs and tokens. */
const ROUTE_PATTERN = /#\/\S+/g;
/** The class server's IDs and tokens have 22 random characters. A script's file name can look like one. */
const TOKEN_PATTERN = /(?<![\w-])(?=[\w-]*\d)(?=[\w-]*[A-Z])[\w-]{22,}(?![\w-]|\.js)/g;

/** Returns a pattern that matches every token and every part of a name. */
export function toSecretPattern({ names, tokens }: Secrets): RegExp {
  const words = names.flatMap((name) => name.match(/[\p{L}\p{M}]{2,}/gu) ?? []);
  const patterns = [...tokens.filter((token) => token !== ''), ...words]
    .toSorted((a, b) => b.length - a.length)
    .map((text) => {
      const literal = text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
      return text.length < MIN_SUBSTRING_LENGTH ? `(?<![a-z])${literal}(?![a-z])` : literal;
    });
  return new RegExp(patterns.join('|') || '(?!)', 'giu');
}

/** Keeps only a script's file name and position, because a host, a folder or a query can identify someone. */
function shortenUrl(url: string): string {
  const [path = ''] = url.split(/[?#]/);
  const script = /\/([\w.-]+\.(?:js|tsx?|css))(?::\d+)*$/.exec(path)?.[1];
  return script === undefined ? REMOVED : script + (/(?::\d+){1,2}$/.exec(url)?.[0] ?? '');
}

/** Removes addresses, the given secrets and anything that looks like a token. */
export const redact = (text: string, secrets: RegExp): string =>
  text
    .replaceAll(URL_PATTERN, shortenUrl)
    .replaceAll(ROUTE_PATTERN, REMOVED)
    .replaceAll(TOKEN_PATTERN, REMOVED)
    .replaceAll(secrets, REMOVED);
