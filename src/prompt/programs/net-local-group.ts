import type { Command } from '#domain';
import {
  findNodeByName,
  isLocalAccountName,
  localAdministrators,
  localAdministratorsGroup,
  sameName,
} from '#domain/selectors';
import type { ProgramCall, ProgramResponse } from '../prompt-types.ts';
import { blankLine, commandResponse, messageLine, outputResponse, rawLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { netErrorResponse } from './net-service.ts';

/** Maps German group names to English. Both are always accepted, so scripts work in any language. */
const englishByGermanName: Readonly<Record<string, string>> = {
  administratoren: localAdministratorsGroup,
  'domänen-admins': 'Domain Admins',
  'organisations-admins': 'Enterprise Admins',
  'schema-admins': 'Schema Admins',
};

export const toEnglishName = (word: string): string =>
  word.replace(/[^\\]+$/, (name) => englishByGermanName[name.toLowerCase()] ?? name);

/** Simulates `net localgroup [Administrators [account ... {/ADD | /DELETE}]]` on the local server (L-47). */
export function netLocalGroup({ world, at }: ProgramCall, words: readonly string[]): ProgramResponse {
  const args = words.map((word) => toEnglishName(stripQuotes(word)));
  const switches = args.filter((word) => word.startsWith('/'));
  const [group, ...accounts] = args.filter((word) => !word.startsWith('/'));
  const node = findNodeByName(world, at.node);
  if (node === undefined) return netErrorResponse(53);
  if (group === undefined && switches.length > 0) return outputResponse([messageLine('help.net')], 1);
  if (group === undefined)
    return outputResponse([
      messageLine('net.groupsOf', { node: node.name }),
      blankLine,
      messageLine('net.alias', { group: localAdministratorsGroup }),
    ]);
  if (!sameName(group, localAdministratorsGroup)) return netErrorResponse(1376);
  if (accounts.length === 0 && switches.length === 0)
    return outputResponse([
      messageLine('net.membersOf', { group: localAdministratorsGroup }),
      blankLine,
      ...localAdministrators(world, node).map((name) =>
        isLocalAccountName(name)
          ? rawLine(name)
          : messageLine('net.member', { domain: world.directory.netbiosName, name }),
      ),
      messageLine('net.done'),
    ]);
  const [word = ''] = switches;
  const isAdd = /^\/add$/i.test(word);
  if (switches.length !== 1 || accounts.length === 0 || !(isAdd || /^\/del(ete)?$/i.test(word)))
    return outputResponse([messageLine('help.net')], 1);
  const commands = accounts.map(
    (account): Command => ({
      type: isAdd ? 'addToGroup' : 'removeFromGroup',
      group: localAdministratorsGroup,
      account,
      node: node.name,
    }),
  );
  return commandResponse({ commands, getOutput: () => [messageLine('net.done')] });
}
