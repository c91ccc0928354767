import type { ComputerNode, RegistryValue, RegistryValueType, World } from '#domain';
import {
  findCanonicalRegistryKey,
  findNodeByName,
  findRegistryValue,
  listRegistryKeyValues,
  sameName,
  subkeysOf,
} from '#domain/selectors';
import { askToProceed } from '../confirmation.ts';
import type { Program, ProgramCall, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, commandResponse, messageLine, outputResponse, rawLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { notSimulatedResponse } from './switch-table.ts';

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
  /** Whether `/va` selects all of the key's values. */
  readonly isAllValues: boolean;
}

const errorResponse = (line: PromptOutputItem): ProgramResponse => outputResponse([line], 1);
const invalidArgument = (word: string): ProgramResponse =>
  outputResponse([messageLine('reg.badWord', { word }), messageLine('help.reg')], 1);
const fullName = (key: string): string => (key === '' ? rootName : `${rootName}\\${key}`);

interface RegOperation {
  readonly switches: readonly string[];
  readonly run: (call: ProgramCall, node: ComputerNode, options: RegOptions) => ProgramResponse;
}

const operations = new Map<string, RegOperation>([
  [
    'query',
    {
      switches: ['v', 've', 's'],
      run: ({ world }, node, options) => query(withDefaultValues(world, node), options),
    },
  ],
  ['add', { switches: ['v', 've', 't', 'd', 'f'], run: (_, node, options) => add(node, options) }],
  ['delete', { switches: ['v', 've', 'va', 'f'], run: deleteValues }],
]);

const unsimulatedOperations = ['compare', 'copy', 'export', 'import', 'load', 'restore', 'save', 'unload'];

/** The keys that configure a real Windows, Cluster service or Exchange installation. */
const systemKeys = /^(system|software\\(microsoft|policies))(\\|$)/i;

/** The values under those keys that the simulation reads (Q-38, J-3). */
const simulatedValues =
  /^system\\currentcontrolset\\services\\(clussvc\\parameters\\forcequorum|wlbs\\parameters\\(.+\\)?masksourcemac)$/i;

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
  const isStored = findRegistryValue(node, maskSourceMac.key, maskSourceMac.name) !== undefined;
  return isHost && !isStored ? { ...node, registry: [...(node.registry ?? []), maskSourceMac] } : node;
}

/** Simulates `reg query`, `add` and `delete`. The registry contains only the values that the simulation uses. */
export const regProgram: Program = (call) => {
  const [verb = '', ...rest] = call.words.map(stripQuotes);
  if (verb === '' || [verb, ...rest].includes('/?'))
    return outputResponse([messageLine('help.reg')], verb === '' ? 1 : 0);
  if (unsimulatedOperations.includes(verb.toLowerCase())) return notSimulatedResponse('reg', verb);
  const operation = operations.get(verb.toLowerCase());
  const node = findNodeByName(call.world, call.at.node);
  if (operation === undefined || node === undefined) return invalidArgument(verb);
  const options = parseOptions(rest, operation.switches);
  return 'key' in options ? operation.run(call, node, options) : options;
};

function parseOptions(words: readonly string[], switches: readonly string[]): RegOptions | ProgramResponse {
  const [typed, ...rest] = words;
  if (typed === undefined) return errorResponse(messageLine('reg.incomplete'));
  const key = keyBelowRoot(typed);
  if (key === null) return errorResponse(messageLine('reg.rootUnknown', { key: typed }));
  let options: RegOptions = {
    key,
    name: null,
    valueType: 'REG_SZ',
    data: '',
    force: false,
    below: false,
    isAllValues: false,
  };
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const option = /^\/([a-z]+)$/i.exec(word)?.[1]?.toLowerCase() ?? '';
    const selectsAgain = option.startsWith('v') && (options.name !== null || options.isAllValues);
    if (!switches.includes(option) || selectsAgain) return invalidArgument(word);
    if (option === 've') options = { ...options, name: '' };
    else if (option === 'va') options = { ...options, isAllValues: true };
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
  if (below) return search(node, canonicalKey, name);
  const value = findRegistryValue(node, canonicalKey, name);
  if (value === undefined)
    return errorResponse(messageLine('reg.noValue', { key: fullName(canonicalKey), name }));
  return outputResponse([blankLine, rawLine(fullName(canonicalKey)), valueLine(value)]);
}

/** Lists the values with a name in a key and its subkeys. */
function search(node: ComputerNode, root: string, name: string): ProgramResponse {
  const find = (key: string): readonly RegistryValue[] => [
    ...[findRegistryValue(node, key, name) ?? []].flat(),
    ...childrenOf(node, key).flatMap(find),
  ];
  const found = find(root);
  const lines = found.flatMap((value) => [blankLine, rawLine(fullName(value.key)), valueLine(value)]);
  const total = messageLine('reg.matches', { total: found.length });
  return outputResponse([...lines, blankLine, total], found.length === 0 ? 1 : 0);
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

/** Handles `reg add`. Overwriting a value requires `/f`. */
function add(node: ComputerNode, { key, name, valueType, data, force }: RegOptions): ProgramResponse {
  if (name === null) return errorResponse(messageLine('reg.incomplete'));
  if (findRegistryValue(node, key, name) !== undefined && !force)
    return errorResponse(messageLine('reg.exists', { name: name === '' ? fullName(key) : name }));
  const isIgnored = systemKeys.test(key) && !simulatedValues.test(`${key}\\${name}`);
  return commandResponse({
    commands: [{ type: 'setRegistryValue', node: node.name, key, name, valueType, data }],
    formatError: (code) => [messageLine(`error.e${code}`)],
    getOutput: () => [messageLine('reg.done'), ...(isIgnored ? [messageLine('reg.notRead')] : [])],
  });
}

/** Handles `reg delete`, which asks for confirmation unless `/f` is specified. */
function deleteValues(call: ProgramCall, node: ComputerNode, options: RegOptions): ProgramResponse {
  const { key, name, isAllValues, force } = options;
  if (name === null && !isAllValues) return errorResponse(messageLine('reg.keyNotDeleted'));
  const shown = withDefaultValues(call.world, node);
  if (findCanonicalRegistryKey(shown, key) === null)
    return errorResponse(messageLine('reg.noKey', { key: fullName(key) }));
  const values = listRegistryKeyValues(shown, key).filter((one) => name === null || sameName(one.name, name));
  if (name !== null && values.length === 0)
    return errorResponse(messageLine('reg.noValue', { key: fullName(key), name }));
  // A value that only has its default is not stored, so it would reappear.
  if (values.includes(maskSourceMac))
    return errorResponse(messageLine('reg.defaultKept', { name: maskSourceMac.name }));
  const proceed = () =>
    commandResponse({
      commands: values.map(({ name }) => ({ type: 'deleteRegistryValue', node: node.name, key, name })),
      formatError: (code) => [messageLine(`error.e${code}`)],
      getOutput: () => [messageLine('reg.done')],
    });
  const warnings = values.map(({ name }) =>
    messageLine(name === '' ? 'reg.willDeleteDefault' : 'reg.willDelete', { name, key: fullName(key) }),
  );
  return force || values.length === 0 ? proceed() : askToProceed(call, warnings, proceed);
}
