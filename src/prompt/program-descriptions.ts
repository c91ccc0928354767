import { programTable } from './programs/registry.ts';
import { promptMessageKeys, toTranslationKey } from './text-keys.ts';

/** The documentation of a program, as translation keys. */
export interface ProgramDescription {
  /** The program's name, followed by its aliases. */
  readonly names: readonly string[];
  readonly summary: string;
  /** The syntax help of the program and its subcommands. */
  readonly syntax: readonly string[];
}

/** The subcommands that have their own syntax help. */
const subcommandTopics: Readonly<Record<string, readonly string[]>> = {
  cluster: ['node', 'group', 'resource', 'resourceType', 'network', 'netInterface'],
  net: ['netTime', 'netUser', 'netShare'],
};

/** Lists the programs alphabetically. A program's syntax help is the message named `help.<program>`. */
export function listProgramDescriptions(): readonly ProgramDescription[] {
  const helpOn = (topic: string) =>
    promptMessageKeys.filter((key) => key.split(':').at(-1) === `help.${topic}`);
  return Object.entries(programTable)
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, { summary, aliases = [] }]) => ({
      names: [name, ...aliases],
      summary: toTranslationKey(summary),
      syntax: [name, ...(subcommandTopics[name] ?? [])].flatMap(helpOn).map(toTranslationKey),
    }));
}
