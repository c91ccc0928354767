import type { ProgramCall } from '../prompt-types.ts';
import { stripQuotes } from '../tokens.ts';

/** Whether the call asks for the program's syntax. */
export const asksForHelp = ({ words }: ProgramCall): boolean => words.some((word) => /^[/-]\?$/.test(word));

/** Maps each switch that was given to its values. A flag has none. */
export type Switches = ReadonlyMap<string, readonly string[]>;

/** Parses switches in the style `/flag /name value`. Returns the offending word if one is invalid. */
export function parseSwitches(
  words: readonly string[],
  flags: readonly string[],
  withValue: readonly string[],
): Switches | string {
  const switches = new Map<string, readonly string[]>();
  const remaining = words.map(stripQuotes);
  for (let word = remaining.shift(); word !== undefined; word = remaining.shift()) {
    const name = /^[/-](.+)$/.exec(word)?.[1]?.toLowerCase() ?? '';
    const value = withValue.includes(name) ? remaining.shift() : undefined;
    if (value !== undefined) switches.set(name, [...(switches.get(name) ?? []), value]);
    else if (flags.includes(name)) switches.set(name, []);
    else return word;
  }
  return switches;
}
