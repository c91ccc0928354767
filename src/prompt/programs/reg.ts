import type { ComputerNode, RegistryValue, RegistryValueType, World } from '#domain';
import {
  findCanonicalRegistryKey,
  findNodeByName,
  listRegistryKeyValues,
  sameName,
  subkeysOf,
} from '#domain/selectors';
import type { Program, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, commandResponse, messageLine, outputResponse, rawLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';

const rootName = 'HKEY_LOCAL_MACHINE';
const types: readonly RegistryValueType[] = ['REG_SZ', 'REG_EXPAND_SZ', 'REG_MULTI_SZ', 'REG_DWORD'];

/** Parsed reg.exe arguments. `below` is set by `/s` (include subkeys). */
interface RegOptions {
  /** The key path relative to HKEY_LOCAL_MACHINE. Empty for the root. */
  readonly key: string;
  /** The value name. Empty for the default value, or null if no value was specified. */
  readonly name: string | null;
  readonly valueType: RegistryValueType;
  readonly data: string;
  readonly force: boolean;
  readonly below: boolean;
}

const errorResponse = (line: PromptOutputItem): ProgramResponse => outputResponse([line], 1);
const invalidArgument = (word: string): ProgramResponse =>
  outputResponse([messageLine('reg.badWord', { word }), messageLine('help.reg')], 1);
const fullName = (key: string): string => (key === '' ? rootName : `${rootName}\\${key}`);

const parts = new Map<string, (world: World, node: ComputerNode, options: RegOptions) => ProgramResponse>([
  ['query', (world, node, options) => query(withDefaultValues(world, node), options)],
  ['add', (_, node, options) => add(node, options)],
]);

/** By default, an NLB host hides the cluster's MAC address from the switch (J-2). */
const maskSourceMac: RegistryValue = {
  key: 'SYSTEM\\CurrentControlSet\\Services\\WLBS\\Parameters',
  name: 'MaskSourceMAC',
  valueType: 'REG_DWORD',
  data: '0x1',
};

/** Adds the values that a computer has until someone changes them, and that the simulation does not store. */
export function withDefaultValues(world: World, node: ComputerNode): ComputerNode {
  const isHost = world.nlb?.hosts.some((host) => host.node === node.id) === true;
  const isStored = listRegistryKeyValues(node, maskSourceMac.key).some(({ name }) =>
    sameName(name, maskSourceMac.name),
  );
  return isHost && !isStored ? { ...node, registry: [...(node.registry ?? []), maskSourceMac] } : node;
}

/** Simulates `reg query` and `reg add`. The registry contains only the values that the simulation uses. */
export const regProgram: Program = ({ world, at, words }) => {
  const [part = '', ...rest] = words.map(stripQuotes);
  if (part === '' || [part, ...rest].includes('/?'))
    return outputResponse([messageLine('help.reg')], part === '' ? 1 : 0);
  const handler = parts.get(part.toLowerCase());
  const node = findNodeByName(world, at.node);
  if (handler === undefined || node === undefined) return invalidArgument(part);
  const options = parseOptions(rest, part.toLowerCase() === 'add' ? 'vtdf' : 'vs');
  return 'output' in options ? options : handler(world, node, options as RegOptions);
};

function parseOptions(words: readonly string[], letters: string): RegOptions | ProgramResponse {
  const [typed, ...rest] = words;
  if (typed === undefined) return errorResponse(messageLine('reg.incomplete'));
  const key = keyBelowRoot(typed);
  if (key === null) return errorResponse(messageLine('reg.rootUnknown', { key: typed }));
  let options: RegOptions = { key, name: null, valueType: 'REG_SZ', data: '', force: false, below: false };
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const option = /^\/([a-z]+)$/i.exec(word)?.[1]?.toLowerCase() ?? '';
    if (option === '' || !letters.includes(option.slice(0, 1))) return invalidArgument(word);
    if (option === 've') options = { ...options, name: '' };
    else if (option === 'f') options = { ...options, force: true };
    else if (option === 's') options = { ...options, below: true };
    else {
      const value = rest.shift();
      const read = value === undefined ? null : withValue(option, value);
      if (read === null) return invalidArgument(word);
      if ('output' in read) return read;
      options = { ...options, ...read };
    }
  }
  return options;
}

function withValue(option: string, value: string): Partial<RegOptions> | ProgramResponse | null {
  if (option === 'v') return { name: value };
  if (option === 'd') return { data: value };
  if (option !== 't') return null;
  const valueType = types.find((one) => sameName(one, value));
  return valueType === undefined
    ? errorResponse(messageLine('reg.typeUnknown', { word: value }))
    : { valueType };
}

/** Strips the HKLM prefix from a key path. Returns null for any other root key. */
function keyBelowRoot(typed: string): string | null {
  const [root = '', ...parts] = typed.replace(/\\$/, '').split('\\');
  return ['hklm', rootName.toLowerCase()].includes(root.toLowerCase()) ? parts.join('\\') : null;
}

function query(node: ComputerNode, { key, name, below }: RegOptions): ProgramResponse {
  const canonicalKey = key === '' ? '' : findCanonicalRegistryKey(node, key);
  if (canonicalKey === null) return errorResponse(messageLine('reg.noKey', { key: fullName(key) }));
  if (name === null) return outputResponse(below ? tree(node, canonicalKey) : shallow(node, canonicalKey));
  const value = listRegistryKeyValues(node, canonicalKey).find((one) => sameName(one.name, name));
  if (value === undefined)
    return errorResponse(messageLine('reg.noValue', { key: fullName(canonicalKey), name }));
  return outputResponse([blankLine, rawLine(fullName(canonicalKey)), valueLine(value)]);
}

function listing(node: ComputerNode, key: string): readonly PromptOutputItem[] {
  return [blankLine, rawLine(fullName(key)), ...listRegistryKeyValues(node, key).map(valueLine)];
}

function valueLine({ name, valueType, data }: RegistryValue): PromptOutputItem {
  const rest = `${valueType.padEnd(13)} ${data}`.trimEnd();
  return name === '' ? messageLine('reg.defaultValue', { rest }) : rawLine(`    ${name.padEnd(20)} ${rest}`);
}

const childrenOf = (node: ComputerNode, key: string): readonly string[] =>
  subkeysOf(node, key).map((name) => (key === '' ? name : `${key}\\${name}`));

/** Lists a key's values and its immediate subkeys. */
function shallow(node: ComputerNode, key: string): readonly PromptOutputItem[] {
  const children = childrenOf(node, key).map((child) => rawLine(fullName(child)));
  return [...listing(node, key), ...(children.length === 0 ? [] : [blankLine, ...children])];
}

function tree(node: ComputerNode, key: string): readonly PromptOutputItem[] {
  return [...listing(node, key), ...childrenOf(node, key).flatMap((child) => tree(node, child))];
}

/** Handles `reg add`. Overwriting a value requires `/f`, because this version cannot ask for confirmation. */
function add(node: ComputerNode, { key, name, valueType, data, force }: RegOptions): ProgramResponse {
  if (name === null) return errorResponse(messageLine('reg.incomplete'));
  const exists = listRegistryKeyValues(node, key).some((one) => sameName(one.name, name));
  if (exists && !force)
    return errorResponse(messageLine('reg.exists', { name: name === '' ? fullName(key) : name }));
  return commandResponse({
    commands: [{ type: 'setRegistryValue', node: node.name, key, name, valueType, data }],
    formatError: (code) => [messageLine(`error.e${code}`)],
    getOutput: () => [messageLine('reg.done')],
  });
}
