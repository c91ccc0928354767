import type { Command, World } from '#domain';
import type { WindowsErrorCode } from '../errors.ts';
import { getExampleNames } from '../example-names.ts';
import { notSimulatedResponse } from '../programs/switch-table.ts';
import { asksForHelp } from '../programs/switches.ts';
import type { ProgramCall, ProgramEntry, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { commandResponse, messageLine, outputResponse, systemLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { findDirectoryError } from './connection.ts';
import { type LdapObjectType, listLdapObjects, objectTypes } from './distinguished-names.ts';
import { unsimulatedDsSwitches, unsimulatedDsTypes } from './ds-unsimulated.ts';

type DsTool = 'dsadd' | 'dsget' | 'dsmod' | 'dsquery' | 'dsrm';

/** The switches that a tool accepts, and the values that follow each one. */
type DsSwitches = Readonly<Record<string, 'flag' | 'value' | 'yesNo' | 'list'>>;

export interface DsCall extends ProgramCall {
  readonly tool: DsTool;
  /** The distinguished name before the switches, or an empty string. */
  readonly target: string;
  readonly switches: ReadonlyMap<string, readonly string[]>;
}

export interface DsAction {
  readonly switches: DsSwitches;
  readonly run: (call: DsCall) => ProgramResponse;
}

const isValidByKind = {
  flag: (values) => values.length === 0,
  value: (values) => values.length === 1,
  yesNo: (values) => /^(yes|no)$/i.test(values.join(' ')),
  list: (values) => values.length > 0,
} as const satisfies Record<DsSwitches[string], (values: readonly string[]) => boolean>;

/** Reads a yes or no switch. Returns undefined if it was not given. */
export const readYesNo = ({ switches }: DsCall, name: string): boolean | undefined =>
  switches.get(name)?.every((value) => /^yes$/i.test(value));

type ToolCall = Pick<DsCall, 'tool' | 'world'>;

const helpLine = ({ tool, world }: ToolCall) => systemLine(`help.${tool}`, getExampleNames(world));

export const rejectSyntax = ({ tool, world }: ToolCall): ProgramResponse =>
  outputResponse([systemLine('ds.badSyntax', { tool }), helpLine({ tool, world })], 87);

const errorLines = (tool: DsTool, dn: string, code: WindowsErrorCode): readonly PromptOutputItem[] => [
  systemLine('ds.failed', { tool, dn }),
  messageLine(`error.e${code}`),
];

export const failOn = ({ tool }: DsCall, dn: string, code: WindowsErrorCode): ProgramResponse =>
  outputResponse(errorLines(tool, dn, code), code);

/** Submits the commands and reports the result for the target. */
export function directoryChangeResponse(
  { tool, world, target: dn }: DsCall,
  commands: readonly Command[],
  ...notes: readonly PromptOutputItem[]
): ProgramResponse {
  if (commands.length === 0) return rejectSyntax({ tool, world });
  return commandResponse({
    commands,
    formatError: (code) => errorLines(tool, dn, code),
    getOutput: () => [systemLine('ds.succeeded', { tool, dn }), ...notes],
    tellsWarnings: true,
  });
}

function runAction(
  call: ProgramCall,
  tool: DsTool,
  action: DsAction,
  words: readonly string[],
): ProgramResponse {
  const targets: string[] = [];
  const switches = new Map<string, readonly string[]>();
  let values = targets;
  for (const word of words) {
    if (/^[-/][a-z]+$/i.test(word)) {
      const name = word.slice(1).toLowerCase();
      if (!Object.hasOwn(action.switches, name) && unsimulatedDsSwitches[tool].includes(name))
        return notSimulatedResponse(tool, word);
      if (switches.has(name)) return rejectSyntax({ ...call, tool });
      values = [];
      switches.set(name, values);
    } else values.push(stripQuotes(word));
  }
  const isValid = [...switches].every(([name, given]) => {
    const kind = Object.hasOwn(action.switches, name) ? action.switches[name] : undefined;
    return kind !== undefined && isValidByKind[kind](given);
  });
  if (!isValid || targets.length !== (tool === 'dsquery' ? 0 : 1)) return rejectSyntax({ ...call, tool });
  // An asterisk makes the real tool ask for the password.
  if (switches.get('pwd')?.[0] === '*') return notSimulatedResponse(tool, '-pwd *');
  const parsed = { ...call, tool, target: targets[0] ?? '', switches };
  const error = findDirectoryError(call);
  return error === null ? action.run(parsed) : failOn(parsed, parsed.target, error);
}

/** Defines a directory service tool, which has either one action or one for each type of object. */
export function defineDsTool(
  tool: DsTool,
  actions: DsAction | Partial<Record<LdapObjectType, DsAction>>,
): ProgramEntry {
  const findAction = (word = ''): DsAction | undefined => {
    if ('run' in actions) return actions;
    const type = objectTypes.find((name) => name === word.toLowerCase());
    return type && actions[type];
  };
  const complete = (world: World, [word]: readonly string[]): readonly string[] => {
    const action = findAction(word);
    if (action === undefined) return Object.keys(actions);
    const names = listLdapObjects(world).map(({ name, dn }) => (tool === 'dsquery' ? name : dn));
    return [...names, ...Object.keys(action.switches).map((name) => `-${name}`), 'yes', 'no'];
  };
  return {
    run: (call) => {
      if (call.words.length === 0 || asksForHelp(call)) return outputResponse([helpLine({ ...call, tool })]);
      const action = findAction(call.words[0]);
      const [type = ''] = call.words;
      if (action === undefined)
        return unsimulatedDsTypes[tool].includes(type.toLowerCase())
          ? notSimulatedResponse(tool, type)
          : rejectSyntax({ ...call, tool });
      return runAction(call, tool, action, call.words.slice('run' in actions ? 0 : 1));
    },
    summary: `prompt-system:summary.${tool}`,
    stderrFromExitCode: 1,
    complete,
  };
}
