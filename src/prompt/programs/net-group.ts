import { sameName } from '#domain/selectors';
import { findDirectoryError, getLogonServerName } from '../directory/connection.ts';
import { createMembershipCommand, listGlobalGroups, listMemberNames } from '../directory/groups.ts';
import type { WindowsErrorCode } from '../errors.ts';
import type { ProgramCall, ProgramResponse } from '../prompt-types.ts';
import { commandResponse, messageLine, outputResponse, systemLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { toEnglishName } from './net-local-group.ts';
import { netErrorLines, netErrorResponse } from './net-service.ts';
import { listInColumns } from './net-user.ts';

const netCodes: Readonly<Partial<Record<WindowsErrorCode, WindowsErrorCode>>> = {
  1317: 2221,
  1377: 2237,
  1378: 2236,
  8240: 2221,
};

/** Simulates `net group [group [account ... {/add | /delete}]] /domain` for global groups (O-30, O-31). */
export function netGroup(call: ProgramCall, words: readonly string[]): ProgramResponse {
  const args = words.map(stripQuotes);
  const switches = args.filter((word) => word.startsWith('/'));
  const [action, extra] = switches.filter((word) => !/^\/do(m|main)?$/i.test(word));
  const [typed, ...accounts] = args.filter((word) => !word.startsWith('/'));
  if (extra !== undefined || !/^\/(add|del|delete)$/i.test(action ?? '/add')) return netErrorResponse(3506);
  if ((action === undefined) !== (accounts.length === 0)) return outputResponse([messageLine('help.net')], 1);
  if (switches.every((word) => word === action)) return netErrorResponse(3515);
  const error = findDirectoryError(call);
  if (error !== null) return netErrorResponse(error);
  const groups = listGlobalGroups(call.world);
  if (typed === undefined)
    return listInColumns(
      systemLine('group.accounts', { server: getLogonServerName(call) }),
      groups.map((name) => `*${name}`),
    );
  const group = groups.find((name) => sameName(name, toEnglishName(typed)));
  if (group === undefined) return netErrorResponse(2220);
  if (action === undefined) {
    const suffix = group === 'Exchange Domain Servers' ? '$' : '';
    const members = listMemberNames(call.world, group).map((name) => `${name}${suffix}`);
    return listInColumns(systemLine('group.members', { group }), members);
  }
  return commandResponse({
    commands: accounts.map((account) => createMembershipCommand(group, account, /^\/add$/i.test(action))),
    formatError: netErrorLines,
    mapErrorCode: (code) => netCodes[code] ?? code,
    getOutput: () => [messageLine('net.done')],
  });
}
