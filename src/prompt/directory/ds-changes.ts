import type { Command, CommandOf } from '#domain';
import { sameName } from '#domain/selectors';
import { askToProceed } from '../confirmation.ts';
import type { ProgramResponse } from '../prompt-types.ts';
import { systemLine } from '../responses.ts';
import {
  findDirectoryObject,
  type LdapObjectType,
  normalizeDn,
  toDistinguishedName,
} from './distinguished-names.ts';
import {
  type DsAction,
  type DsCall,
  defineDsTool,
  directoryChangeResponse,
  failOn,
  readYesNo,
  rejectSyntax,
} from './ds-command-line.ts';
import { createMembershipCommand, listDomainGroups } from './groups.ts';

type Change = (call: DsCall, name: string) => ProgramResponse;

/** Passes on the name of a new object, which must be in the default container. */
const withNewName =
  (type: LdapObjectType, change: Change): DsAction['run'] =>
  (call) => {
    const dn = normalizeDn(call.target);
    const name = /^cn=([^,]+),/i.exec(dn)?.[1];
    if (name === undefined) return rejectSyntax(call);
    // The engine rejects the name of an existing user or computer, but it has no objects for groups.
    if (findDirectoryObject(call.world, dn)?.type === 'group') return failOn(call, dn, 2224);
    return sameName(dn, toDistinguishedName(call.world, type, name))
      ? change(call, name)
      : failOn(call, dn, 8240);
  };

/** Passes on the name of an existing object. */
const withObject =
  (type: LdapObjectType, change: Change): DsAction['run'] =>
  (call) => {
    const object = findDirectoryObject(call.world, call.target);
    return object?.type === type ? change(call, object.name) : failOn(call, call.target, 8240);
  };

/** Prestages an object. As in Windows, the Cluster service account gets no permissions on it (O-5, O-6). */
const addComputer: Change = (call, name) =>
  directoryChangeResponse(
    call,
    [{ type: 'createComputerObject', name, grantsPermissions: false }],
    systemLine('ds.needsPermissions'),
  );

const addUser: Change = (call, name) =>
  directoryChangeResponse(call, [
    {
      type: 'createUser',
      name,
      displayName: call.switches.get('display')?.[0] ?? name,
      password: call.switches.get('pwd')?.[0] ?? '',
      passwordNeverExpires: readYesNo(call, 'pwdneverexpires') ?? false,
      mustChangePassword: readYesNo(call, 'mustchpwd') ?? false,
    },
  ]);

const modifyComputer: Change = (call, name) => {
  const disabled = readYesNo(call, 'disabled');
  const actions: CommandOf<'changeComputerObject'>['action'][] = call.switches.has('reset') ? ['reset'] : [];
  if (disabled !== undefined) actions.push(disabled ? 'disable' : 'enable');
  return directoryChangeResponse(
    call,
    actions.map((action) => ({ type: 'changeComputerObject', name, action })),
  );
};

const modifyUser: Change = (call, name) => {
  const password = call.switches.get('pwd')?.[0];
  const changes = Object.entries({
    displayName: call.switches.get('display')?.[0],
    disabled: readYesNo(call, 'disabled'),
    mustChangePassword: readYesNo(call, 'mustchpwd'),
    passwordNeverExpires: readYesNo(call, 'pwdneverexpires'),
  }).filter(([, value]) => value !== undefined);
  const commands: Command[] = [];
  if (password !== undefined)
    commands.push({ type: 'resetPassword', name, password, mustChangePassword: false });
  if (changes.length > 0) commands.push({ type: 'setUserProperties', name, ...Object.fromEntries(changes) });
  return directoryChangeResponse(call, commands);
};

const modifyGroup: Change = (call, name) => {
  const { world, switches } = call;
  const group = listDomainGroups(world).find((one) => one === name);
  if (group === undefined || switches.size !== 1) return rejectSyntax(call);
  const commands: Command[] = [];
  for (const dn of [...switches.values()].flat()) {
    const member = findDirectoryObject(world, dn);
    if (member === undefined) return failOn(call, dn, 8240);
    commands.push(createMembershipCommand(group, member.name, switches.has('addmbr')));
  }
  return directoryChangeResponse(call, commands);
};

function remove(call: DsCall): ProgramResponse {
  const object = findDirectoryObject(call.world, call.target);
  if (object === undefined || object.type === 'group')
    return failOn(call, call.target, object === undefined ? 8240 : 50);
  const { type, name, dn } = object;
  const proceed = () =>
    directoryChangeResponse(call, [
      type === 'user'
        ? { type: 'deleteUser', name }
        : { type: 'changeComputerObject', name, action: 'delete' },
    ]);
  return call.switches.has('noprompt')
    ? proceed()
    : askToProceed(call, [systemLine('ds.willDelete', { dn })], proceed);
}

const userSwitches = {
  pwd: 'value',
  display: 'value',
  mustchpwd: 'yesNo',
  pwdneverexpires: 'yesNo',
} as const;

export const dsadd = defineDsTool('dsadd', {
  computer: { switches: {}, run: withNewName('computer', addComputer) },
  user: { switches: userSwitches, run: withNewName('user', addUser) },
});

export const dsmod = defineDsTool('dsmod', {
  computer: { switches: { disabled: 'yesNo', reset: 'flag' }, run: withObject('computer', modifyComputer) },
  group: { switches: { addmbr: 'list', rmmbr: 'list' }, run: withObject('group', modifyGroup) },
  user: { switches: { ...userSwitches, disabled: 'yesNo' }, run: withObject('user', modifyUser) },
});

export const dsrm = defineDsTool('dsrm', { switches: { noprompt: 'flag' }, run: remove });
