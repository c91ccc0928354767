import {
  type Command,
  type ComputerNode,
  type Nic,
  nicHasLink,
  nicsInBindingOrder,
  rows,
  sameName,
  type World,
} from '#domain';
import type { ProgramResponse, PromptOutputItem } from '../../prompt-types.ts';
import { blankLine, columnar, commandResponse, outputResponse } from '../../responses.ts';
import { failWith, line, rejectArgument, serverProgram } from '../output.ts';
import { type ConnectionSettings, connectionChanges } from './netsh-changes.ts';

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

/** Every command, as the words that select it. */
const commandPaths: readonly (readonly string[])[] = [
  ...[...listings.keys(), ...connectionChanges.keys()].map((command) => `interface ip ${command}`),
  'interface show interface',
  'interface set interface',
].map((path) => path.split(' '));

/** Lists the commands that the typed words can start. Each word can be abbreviated. */
const matchingPaths = (words: readonly string[]) =>
  commandPaths.filter((path) =>
    path.every((word, index) => index >= words.length || word.startsWith(words[index]?.toLowerCase() ?? '')),
  );

/** Completes the next word of a command, and then the connection name. */
export function completeNetsh(world: World, words: readonly string[]): readonly string[] {
  return matchingPaths(words).flatMap((path) =>
    words.length === path.length ? rows(world, 'nic').map(({ name }) => name) : (path[words.length] ?? []),
  );
}

/** Assigns `tag=value` and untagged arguments to parameters. Returns the first invalid argument, if any. */
function parseValues(args: readonly string[], tags: readonly string[]): Record<string, string> | string {
  const values: Record<string, string> = {};
  for (const arg of args) {
    const [, typed, value = arg] = /^([a-z]+)=(.*)$/i.exec(arg) ?? [];
    const tag = tags.find((one) =>
      typed === undefined ? values[one] === undefined : one.startsWith(typed.toLowerCase()),
    );
    if (tag === undefined) return arg;
    values[tag] = tag.endsWith('name') ? value : value.toLowerCase();
  }
  return values;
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

const submit = (...commands: readonly Command[]): ProgramResponse =>
  commandResponse({
    commands,
    getOutput: () => [line('netsh.ok')],
    formatError: () => [],
    mapErrorCode: () => 1,
  });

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
function setInterface(current: ConnectionSettings, { admin, newname }: Record<string, string>) {
  const { node, adapter } = current;
  const isValid = admin === undefined ? newname !== undefined : /^(en|dis)abled?$/.test(admin);
  if (!isValid) return failWith('help.netsh');
  const enabled = admin?.startsWith('en');
  return submit(
    ...(newname === undefined ? [] : [{ ...current, name: newname }]),
    ...(enabled === undefined ? [] : [{ type: 'setConnectionEnabled', node, adapter, enabled } as const]),
  );
}

/** Simulates the `interface` and `interface ip` contexts of `netsh`. */
export const netsh = serverProgram('help.netsh', ({ world, args }, node) => {
  const [path, ambiguous] = matchingPaths(args).filter(({ length }) => length <= args.length);
  if (args.length === 0) return failWith('help.netsh');
  if (path === undefined || ambiguous !== undefined)
    return outputResponse([line('netsh.unknownCommand', { command: args.join(' ') }), line('help.netsh')], 1);
  const command = path.slice(-2).join(' ');
  const change = connectionChanges.get(command);
  const tags = command === 'set interface' ? ['admin', 'newname'] : (change?.tags ?? []);
  const values = parseValues(args.slice(path.length), ['name', ...tags]);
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
    : submit({ ...current, ...changed });
});
