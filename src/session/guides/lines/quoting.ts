import { createTag, type Line } from './line.ts';

/**
 * Quotes text for cmd.exe. Nothing escapes a quote or `%name%` between quotes, and most programs take a final
 * backslash as an escape for the closing quote.
 */
export const quoteForCmd = (text: string): Line => (/["\p{Cc}]|%.*%|\\$/u.test(text) ? null : `"${text}"`);

/** PowerShell also ends a string at a typographic apostrophe. */
export const quoteForPowerShell = (text: string): Line =>
  /[\p{Cc}\u2018-\u201b]/u.test(text) ? null : `'${text.replaceAll("'", "''")}'`;

/** A program receives its arguments without their quotes, so it would take such text for a switch. */
const looksLikeSwitch = (text: string): boolean => /^[/-]/.test(text);

/** Builds a line for a program at a command prompt. */
export const cmd = createTag((text) => {
  if (looksLikeSwitch(text)) return null;
  return /^[\w.:\\*$/-]+$/.test(text) ? text : quoteForCmd(text);
});

/** Builds a line for cluster.exe, in which an unquoted colon introduces a value or a format. */
export const clusterExe = createTag((text) => (/^\w[\w.-]*$/.test(text) ? text : quoteForCmd(text)));

/** A name, a path or an IPv4 address. Other text that begins with a digit can be read as a number. */
const BARE_WORD = /^(?:(?:[a-z]|[a-z]:\\|\\\\)[\w.\\-]*|\d+(?:\.\d+){3})$/i;

const quoteArgument = (text: string): Line => (BARE_WORD.test(text) ? text : quoteForPowerShell(text));

/** Builds a line for a cmdlet. */
export const cmdlet = createTag(quoteArgument);

/** Builds a line for a program in Windows PowerShell, which drops empty arguments and does not escape quotes. */
export const programInPowerShell = createTag((text) =>
  looksLikeSwitch(text) || /^$|"|\s.*\\$/.test(text) ? null : quoteArgument(text),
);

/** Returns the name by which a cmdlet finds an object, or null if it would be a pattern that can match others. */
export const literal = (name: string): string | null => (/[*?[\]`]/.test(name) ? null : name);
