import {
  type Command,
  isLocalUser,
  localAdministrators,
  localAdministratorsGroup,
  nodeNamed,
  sameName,
} from '#domain';
import { blank, deed, printed, raw, say } from '../answers.ts';
import type { Answer, ProgramCall } from '../prompt-types.ts';
import { bare } from '../tokens.ts';
import { netError } from './net-service.ts';

/** The group names in German Windows. They are always accepted, so scripts work in any interface language. */
const german: Readonly<Record<string, string>> = {
  administratoren: localAdministratorsGroup,
  'domänen-admins': 'Domain Admins',
  'organisations-admins': 'Enterprise Admins',
  'schema-admins': 'Schema Admins',
};

const inEnglish = (word: string): string =>
  word.replace(/[^\\]+$/, (name) => german[name.toLowerCase()] ?? name);

/** Simulates `net localgroup [Administrators [account ... {/ADD | /DELETE}]]` on the local server (L-47). */
export function localGroup({ world, at }: ProgramCall, words: readonly string[]): Answer {
  const plain = words.map((word) => inEnglish(bare(word)));
  const switches = plain.filter((word) => word.startsWith('/'));
  const [group, ...accounts] = plain.filter((word) => !word.startsWith('/'));
  const node = nodeNamed(world, at.node);
  if (node === undefined) return netError(53);
  if (group === undefined)
    return printed([
      say('net.groupsOf', { node: node.name }),
      blank,
      say('net.alias', { group: localAdministratorsGroup }),
    ]);
  if (!sameName(group, localAdministratorsGroup)) return netError(1376);
  if (accounts.length === 0 && switches.length === 0)
    return printed([
      say('net.membersOf', { group: localAdministratorsGroup }),
      blank,
      ...localAdministrators(world, node).map((name) =>
        isLocalUser(name) ? raw(name) : say('net.member', { domain: world.directory.netbiosName, name }),
      ),
      say('net.done'),
    ]);
  const [word = ''] = switches;
  const isAdd = /^\/add$/i.test(word);
  if (switches.length !== 1 || accounts.length === 0 || !(isAdd || /^\/del(ete)?$/i.test(word)))
    return printed([say('help.net')], 1);
  const commands = accounts.map(
    (account): Command => ({
      type: isAdd ? 'addToGroup' : 'removeFromGroup',
      group: localAdministratorsGroup,
      account,
      node: node.name,
    }),
  );
  return deed({ commands, shows: () => [say('net.done')] });
}
