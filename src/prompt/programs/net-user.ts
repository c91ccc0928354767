import type { Account, ComputerNode, World } from '#domain';
import {
  domainAdministratorGroupsOf,
  findAccountByName,
  findClusterServiceAccount,
  findNodeByName,
  getGenerationRules,
  listDomainAccounts,
  localAdministratorsGroup,
  sameName,
} from '#domain/selectors';
import { DAY_MS } from '#kernel';
import { formatTimestamp } from '../calendar.ts';
import { findDirectoryError, getLogonServerName } from '../directory/connection.ts';
import { INSTALLED_AT } from '../files/simulated-file.ts';
import type { ProgramCall, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  rawLine,
  systemLine,
} from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { netErrorLines, netErrorResponse } from './net-service.ts';

/** The default maximum password age of a domain: 42 days. */
const MAX_PASSWORD_AGE_MS = 42 * DAY_MS;

/** Each server has one local account. */
const localAdministrator = {
  name: 'Administrator',
  displayName: '',
  passwordNeverExpires: true,
  mustChangePassword: false,
};

/** Simulates `net user [name [password [/add] | /active:{yes | no}]] [/domain]`. It cannot change local users. */
export function netUser(call: ProgramCall, words: readonly string[]): ProgramResponse {
  const { world, at } = call;
  const switches = words.filter((word) => word.startsWith('/')).map((word) => word.toLowerCase());
  const [name, password, ...more] = words.filter((word) => !word.startsWith('/')).map(stripQuotes);
  const inDomain = switches.some((word) => /^\/do(m|main)?$/.test(word));
  const adds = switches.includes('/add');
  const active = switches.find((word) => /^\/active:(yes|no)$/.test(word));
  const node = findNodeByName(world, at.node);
  if (switches.length > Number(inDomain) + Number(adds) + Number(active !== undefined))
    return netErrorResponse(3506);
  const isUnsupported = password === undefined ? adds : password === '*' || !inDomain;
  const isMisplaced = active !== undefined && (name === undefined || password !== undefined || !inDomain);
  if (node === undefined || more.length > 0 || isUnsupported || isMisplaced)
    return outputResponse([systemLine('help.netUser')], 1);
  if (!inDomain) return showLocalAccounts(call, node, name);
  const error = findDirectoryError(call);
  if (error !== null) return netErrorResponse(error);
  const opening = [systemLine('user.atController', { domain: world.directory.domain }), blankLine];
  if (active !== undefined) return { ...setActive(name ?? '', active.endsWith('yes')), opening };
  return { ...handleDomainRequest(call, name, password, adds), opening };
}

/** Enables or disables an account. As in Windows, enabling it also unlocks it (O-25, O-26). */
const setActive = (name: string, isActive: boolean): ProgramResponse =>
  commandResponse({
    commands: [
      { type: 'setUserProperties', name, disabled: !isActive, ...(isActive ? { locked: false } : {}) },
    ],
    formatError: netErrorLines,
    mapErrorCode: (code) => (code === 1317 ? 2221 : code),
    getOutput: () => [messageLine('net.done')],
  });

function showLocalAccounts(call: ProgramCall, node: ComputerNode, name: string | undefined): ProgramResponse {
  if (name === undefined) return listAccounts(node.name, [localAdministrator.name]);
  if (!sameName(name, localAdministrator.name)) return netErrorResponse(2221);
  const groups = [systemLine('user.localGroup', { group: localAdministratorsGroup })];
  return describeAccount(call, localAdministrator, INSTALLED_AT, groups);
}

function handleDomainRequest(
  call: ProgramCall,
  name: string | undefined,
  password: string | undefined,
  adds: boolean,
): ProgramResponse {
  const { world } = call;
  if (name === undefined)
    return listAccounts(
      getLogonServerName(call),
      listDomainAccounts(world).map((each) => each.name),
    );
  const account = findAccountByName(world, name);
  if (adds !== (account === undefined)) return netErrorResponse(adds ? 2224 : 2221);
  if (account !== undefined && password === undefined) {
    const groups = domainAdministratorGroupsOf(account).map((group) =>
      systemLine('user.otherGroup', { group }),
    );
    return describeAccount(call, account, passwordSetAt(world, account), [
      systemLine('user.globalGroups'),
      ...groups,
    ]);
  }
  const fields = { name, password: password ?? '', mustChangePassword: false };
  return commandResponse({
    commands: [
      adds
        ? { type: 'createUser', ...fields, displayName: name, passwordNeverExpires: false }
        : { type: 'resetPassword', ...fields },
    ],
    getOutput: () => [messageLine('net.done')],
  });
}

function listAccounts(server: string, names: readonly string[]): ProgramResponse {
  return listInColumns(systemLine('user.accounts', { server }), names);
}

/** Prints a heading and the names in three columns. */
export function listInColumns(heading: PromptOutputItem, names: readonly string[]): ProgramResponse {
  const sorted = names.toSorted((one, other) => (one.toLowerCase() < other.toLowerCase() ? -1 : 1));
  const lines = Array.from({ length: Math.ceil(sorted.length / 3) }, (_, row) =>
    sorted
      .slice(row * 3, row * 3 + 3)
      .map((name) => name.padEnd(25))
      .join('')
      .trimEnd(),
  );
  return outputResponse([
    heading,
    blankLine,
    ...['-'.repeat(75), ...lines].map(rawLine),
    messageLine('net.done'),
  ]);
}

/** Returns when the password was last set in Active Directory, which dates a change behind the cluster (F-25). */
function passwordSetAt(world: World, account: Account): number {
  const isServiceAccount = findClusterServiceAccount(world)?.id === account.id;
  const last = world.events.findLast((event) =>
    event.type === 'account.passwordReset' || event.type === 'account.created'
      ? sameName(event.data.account, account.name)
      : isServiceAccount && event.type === 'fault.struck' && event.data.faultKind === 'passwordChanged',
  );
  return last?.at ?? INSTALLED_AT;
}

function describeAccount(
  { world, reader }: ProgramCall,
  account: typeof localAdministrator & Pick<Account, 'disabled' | 'locked'>,
  setAt: number,
  groups: readonly PromptOutputItem[],
): ProgramResponse {
  const time = (at: number) =>
    formatTimestamp(reader, world.startsAtMs + at, getGenerationRules(world).calendarYear);
  const expiry = account.passwordNeverExpires
    ? reader.text('prompt-system:user.never', {})
    : time(setAt + MAX_PASSWORD_AGE_MS);
  const state = account.locked === true ? 'locked' : 'active';
  const details = systemLine('user.details', {
    active: reader.text(`prompt-system:user.${account.disabled === true ? 'disabled' : state}`, {}),
    name: account.name,
    fullName: account.displayName,
    set: time(setAt),
    expires: account.mustChangePassword ? reader.text('prompt-system:user.nextLogon', {}) : expiry,
  });
  return outputResponse([details, blankLine, ...groups, messageLine('net.done')]);
}
