import type { ComputerNode, Nic, World } from '#domain';
import { nicHasLink, nicsInBindingOrder, rows, sameName } from '#domain/selectors';
import { findRespondingController } from '../../programs/remote-server.ts';
import type { ProgramResponse, PromptOutputItem } from '../../prompt-types.ts';
import { blankLine, columnar, outputResponse } from '../../responses.ts';
import { failWith, line, rejectArgument, serverProgram } from '../output.ts';
import { type NetshCommand, type NetshValues, parseValues, submit } from './netsh-arguments.ts';
import { type ConnectionSettings, connectionChanges } from './netsh-changes.ts';
import { firewallCommands } from './netsh-firewall.ts';
import { offloadingCommands } from './netsh-offloading.ts';
import { winsCommands } from './netsh-wins.ts';

const addressLines = (nic: Nic): readonly PromptOutputItem[] => [
  line(nic.address === '' ? 'netsh.dhcpOn' : 'netsh.dhcpOff'),
  ...(nic.address === '' ? [] : [nic, ...(nic.moreAddresses ?? [])]).map(({ address, mask }) =>
    line('netsh.address', { address, mask }),
  ),
  ...(nic.gateway === '' ? [] : [line('netsh.gateway', { address: nic.gateway })]),
];

const dnsLines = ({ dns, registerInDns }: Nic): readonly PromptOutputItem[] => [
  dns.length === 0 ? line('netsh.noDns') : line('netsh.dns', { addresses: dns.join(', ') }),
  line(registerInDns ? 'netsh.registers' : 'netsh.doesNotRegister'),
];

const winsLines = ({ wins = [] }: Nic): readonly PromptOutputItem[] => [
  wins.length === 0 ? line('netsh.noWins') : line('netsh.wins', { addresses: wins.join(', ') }),
];

const listings = new Map([
  ['show address', [addressLines]],
  ['show config', [addressLines, dnsLines, winsLines]],
  ['show dns', [dnsLines]],
  ['show wins', [winsLines]],
]);

const serverCommands: Readonly<Partial<Record<string, NetshCommand>>> = {
  ...offloadingCommands,
  ...firewallCommands,
  ...winsCommands,
};

/** Every command, as the words that select it. */
const commandPaths: readonly (readonly string[])[] = [
  ...[...listings.keys(), ...connectionChanges.keys()].map((command) => `interface ip ${command}`),
  'interface show interface',
  'interface set interface',
  ...Object.keys(serverCommands),
].map((path) => path.split(' '));

/** Lists the commands that the typed words can start. Each word can be abbreviated. */
const matchingPaths = (words: readonly string[]) =>
  commandPaths.filter((path) =>
    path.every((word, index) => index >= words.length || word.startsWith(words[index]?.toLowerCase() ?? '')),
  );

/** Separates the server from the other words, as in `wins server \\DC1 show name`. */
function extractWinsServer(words: readonly string[]) {
  const isNamed = /^w\w* s\w* (\\\\|\d)/i.test(words.join(' '));
  return isNamed ? { server: words[2]?.replace(/^\\\\/, ''), args: words.toSpliced(2, 1) } : { args: words };
}

/** Completes the next word of a command, and then its first argument. */
export function completeNetsh(world: World, typed: readonly string[]): readonly string[] {
  const { args } = extractWinsServer(typed);
  return matchingPaths(args).flatMap((path) => {
    if (args.length !== path.length) return path[args.length] ?? [];
    const command = serverCommands[path.join(' ')];
    return command === undefined
      ? rows(world, 'nic').map(({ name }) => name)
      : (command.complete?.(world) ?? []);
  });
}

function currentSettings(node: ComputerNode, nic: Nic): ConnectionSettings {
  const { name, address, mask, gateway, registerInDns, netbios } = nic;
  return {
    type: 'configureConnection',
    node: node.name,
    adapter: nic.port.slice(nic.port.lastIndexOf('/') + 1),
    name,
    address,
    mask,
    gateway,
    dns: [...nic.dns],
    registerInDns,
    netbios,
    ...(nic.moreAddresses === undefined ? {} : { moreAddresses: [...nic.moreAddresses] }),
    ...(nic.wins === undefined ? {} : { wins: [...nic.wins] }),
  };
}

function showInterfaces(world: World, nics: readonly Nic[]): ProgramResponse {
  const stateOf = (nic: Nic) => (nicHasLink(world, nic) ? 'connected' : 'disconnected');
  return outputResponse([
    blankLine,
    ...columnar(
      line('netsh.interfaces'),
      ...nics.map((nic) =>
        line(`netsh.${nic.disabled === true ? 'disabled' : stateOf(nic)}`, { name: nic.name }),
      ),
    ),
  ]);
}

/** Handles `set interface`, which enables, disables or renames a connection. */
function setInterface(current: ConnectionSettings, { admin, newname }: NetshValues) {
  const { node, adapter } = current;
  const isValid = admin === undefined ? newname !== undefined : /^(en|dis)abled?$/.test(admin);
  if (!isValid) return failWith('help.netsh');
  const enabled = admin?.startsWith('en');
  return submit([
    ...(newname === undefined ? [] : [{ ...current, name: newname }]),
    ...(enabled === undefined ? [] : [{ type: 'setConnectionEnabled', node, adapter, enabled } as const]),
  ]);
}

/** Runs a command that displays or changes connections. `command` is its verb and noun. */
function runConnectionCommand(
  world: World,
  node: ComputerNode,
  command: string,
  args: readonly string[],
): ProgramResponse {
  const change = connectionChanges.get(command);
  const tags = command === 'set interface' ? ['admin', 'newname'] : (change?.tags ?? []);
  const values = parseValues(args, ['name', ...tags]);
  if (typeof values === 'string') return rejectArgument(values, 'help.netsh');
  const { name } = values;
  const nics = nicsInBindingOrder(world, node).filter(
    (nic) => name === undefined || sameName(nic.name, name),
  );
  const [nic] = nics;
  if (nic === undefined) return failWith('netsh.unknownInterface', { name: name ?? '' });
  if (command === 'show interface') return showInterfaces(world, nics);
  const parts = listings.get(command);
  if (parts !== undefined)
    return outputResponse(
      nics
        .filter(({ disabled }) => disabled !== true)
        .flatMap((one) => [
          blankLine,
          line('netsh.heading', { name: one.name }),
          ...parts.flatMap((part) => part(one)),
        ]),
    );
  if (name === undefined) return failWith('help.netsh');
  const current = currentSettings(node, nic);
  if (change === undefined) return setInterface(current, values);
  const changed = change.apply(current, values);
  return changed === null
    ? outputResponse([line('netsh.badValues'), line('help.netsh')], 1)
    : submit([{ ...current, ...changed }]);
}

/** Simulates the `interface`, `firewall` and `wins` contexts of `netsh`. */
export const netsh = serverProgram('help.netsh', (call, node) => {
  const { server, args } = extractWinsServer(call.args);
  if (args.length === 0) return failWith('help.netsh');
  if (/^f\w* (set?|add?|del\w*|reset)\b/i.test(args.join(' '))) return failWith('firewall.readOnly');
  const [path, ambiguous] = matchingPaths(args).filter(({ length }) => length <= args.length);
  if (path === undefined || ambiguous !== undefined)
    return outputResponse([line('netsh.unknownCommand', { command: args.join(' ') }), line('help.netsh')], 1);
  if (server !== undefined && findRespondingController(call, server) === undefined)
    return failWith('wins.noServer');
  const rest = args.slice(path.length);
  const command = serverCommands[path.join(' ')];
  if (command === undefined) return runConnectionCommand(call.world, node, path.slice(-2).join(' '), rest);
  const values = parseValues(rest, command.tags);
  return typeof values === 'string'
    ? rejectArgument(values, 'help.netsh')
    : command.run(call.world, node, values);
});
