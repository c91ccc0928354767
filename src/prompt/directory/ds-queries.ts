import { sameName } from '#domain/selectors';
import { createWildcardTest } from '../files/paths.ts';
import type { ProgramResponse } from '../prompt-types.ts';
import { outputResponse, rawLine } from '../responses.ts';
import { findDirectoryObject, type LdapObjectType, listLdapObjects } from './distinguished-names.ts';
import { type DsAction, type DsCall, defineDsTool, failOn, rejectSyntax } from './ds-command-line.ts';
import { listDomainGroups, listMemberNames } from './groups.ts';

const printQuoted = (names: readonly string[]): ProgramResponse =>
  outputResponse(names.map((name) => rawLine(`"${name}"`)));

const query = (type: LdapObjectType): DsAction => ({
  switches: { name: 'value', o: 'value', ...(type === 'group' ? {} : { disabled: 'flag' }) },
  run: ({ world, switches }) => {
    const [pattern = '*'] = switches.get('name') ?? [];
    const [format = 'dn'] = switches.get('o') ?? [];
    if (!/^r?dn$/i.test(format)) return rejectSyntax({ tool: 'dsquery', world });
    return printQuoted(
      listLdapObjects(world)
        .filter((object) => object.type === type && createWildcardTest(pattern)(object.name))
        .filter(({ disabled }) => disabled || !switches.has('disabled'))
        .map(({ name, dn }) => (sameName(format, 'dn') ? dn : name)),
    );
  },
});

function listMembers(call: DsCall): ProgramResponse {
  const { world, target } = call;
  if (!call.switches.has('members')) return rejectSyntax(call);
  const object = findDirectoryObject(world, target);
  const group = listDomainGroups(world).find((name) => name === object?.name);
  if (group === undefined) return failOn(call, target, 8240);
  const members = listMemberNames(world, group);
  return printQuoted(listLdapObjects(world).flatMap(({ name, dn }) => (members.includes(name) ? [dn] : [])));
}

export const dsquery = defineDsTool('dsquery', {
  computer: query('computer'),
  group: query('group'),
  user: query('user'),
});

export const dsget = defineDsTool('dsget', { group: { switches: { members: 'flag' }, run: listMembers } });
