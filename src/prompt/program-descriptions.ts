import { programTable } from './programs/registry.ts';
import { toTranslationKey } from './text-keys.ts';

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

/** The sections of the locale files that contain syntax help, keyed by program or subcommand topic. */
const helpSections = [
  'prompt-database:help',
  'prompt-network:help',
  'prompt-system:help',
  'consoles-prompt:line.help',
];

/** Lists the programs alphabetically. `hasMessage` checks whether a translation key exists. */
export function listProgramDescriptions(hasMessage: (key: string) => boolean): readonly ProgramDescription[] {
  const helpOn = (topic: string) => helpSections.map((section) => `${section}.${topic}`).filter(hasMessage);
  return Object.entries(programTable)
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, { summary, aliases = [] }]) => ({
      names: [...new Set([name, ...aliases])],
      summary: toTranslationKey(summary),
      syntax: [name, ...(subcommandTopics[name] ?? [])].flatMap(helpOn),
    }));
}
