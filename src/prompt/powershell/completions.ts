import type { World } from '#domain';
import { sameName } from '#domain/selectors';
import { completePath } from '../files/file-access.ts';
import type { ShellState, TabCompletions } from '../prompt-types.ts';
import { untranslatedFormatter } from '../shell.ts';
import { getTabCompletions } from '../tab-completions.ts';
import { listParameters, matchCmdletArguments } from './binding.ts';
import type { CmdletSpec, ParameterSpec } from './cmdlet-spec.ts';
import { cmdlets, findCmdlet } from './cmdlets/registry.ts';
import { readTokens, type Token } from './completion-tokens.ts';
import { ScriptError } from './messages.ts';
import { listObjects, listPropertyNames } from './objects.ts';
import { programNames, toProgramName } from './program-names.ts';
import { toText } from './values/convert.ts';
import { hasPrefix } from './values/names.ts';

/** Stands in for the word that is being typed, to find the parameter that would receive it. */
const CURSOR = '\0';

const takeAfterLast = (tokens: readonly Token[], kinds: readonly Token['kind'][]): readonly Token[] =>
  tokens.slice(tokens.findLastIndex(({ kind }) => kinds.includes(kind)) + 1);

const findOutputType = (statement: readonly Token[]) =>
  statement.flatMap(({ text }) => findCmdlet(text)?.output ?? []).at(-1);

function suggestProperties(statement: readonly Token[]): readonly string[] {
  const type = findOutputType(statement);
  return type === undefined ? [] : listPropertyNames(type);
}

function findNextParameter(cmdlet: CmdletSpec, args: readonly Token[]): ParameterSpec | undefined {
  // Of a list, only the last value matters.
  const words = args.filter(({ kind }, index) => kind === 'word' && args[index + 1]?.kind !== 'comma');
  const given = words.map(({ text }) => (/^-\w+$/.test(text) ? { name: text.slice(1) } : { value: text }));
  try {
    const { matched } = matchCmdletArguments(cmdlet, [...given, { value: CURSOR }]);
    return [...matched].find(([, value]) => [value].flat().includes(CURSOR))?.[0];
  } catch (error) {
    if (error instanceof ScriptError) return undefined;
    throw error;
  }
}

function suggestValues(
  world: World,
  cmdlet: CmdletSpec,
  args: readonly Token[],
  statement: readonly Token[],
): readonly string[] {
  const parameter = findNextParameter(cmdlet, args);
  if (parameter?.name === 'Property') return suggestProperties(statement);
  const type = findOutputType(statement);
  if (parameter?.name !== 'Value' || type === undefined)
    return parameter?.choices ?? parameter?.suggest?.(world) ?? [];
  const property = listPropertyNames(type).find((name) => args.some(({ text }) => sameName(text, name)));
  return property === undefined
    ? []
    : listObjects(world, type).map((object) => toText(object.get(property) ?? null));
}

/** Completes a program's arguments as the Command Prompt does. Like `type`, `wusa` and `notepad` take a file. */
function completeProgram(world: World, line: string, at: ShellState, command: Token): TabCompletions {
  const name = toProgramName(command.text);
  const call =
    (name === 'wusa' || name === 'notepad' ? 'type' : name) + line.slice(command.start + command.text.length);
  const { before, choices } = getTabCompletions(world, call, at);
  return {
    before: line.slice(0, line.length - call.length + before.length),
    choices: programNames.includes(name) ? choices : [],
  };
}

/** Completes the command, parameter, value or property at the end of a line. */
export function completeLine(world: World, line: string, at: ShellState): TabCompletions {
  const offer = (typed: string, names: readonly string[]): TabCompletions => ({
    before: line.slice(0, line.length - typed.length),
    choices: [...new Set(names)]
      .filter((name) => hasPrefix(name, typed.replaceAll(/["']/g, '')))
      .map((name) => (/[\s,()]/.test(name) ? `"${name}"` : name)),
  });
  const all = readTokens(line);
  const tokens = takeAfterLast(all, ['separator']);
  const member = /\$_\.(\w*)$/.exec(line)?.[1];
  if (member !== undefined) return offer(member, suggestProperties(all));
  const property = /\)\.(\w*)$/.exec(line)?.[1];
  if (property !== undefined) return offer(property, suggestProperties(tokens));
  const current = tokens.find(
    ({ kind, start, text }) =>
      (kind === 'word' || kind === 'openQuote') && start + text.length === line.length,
  );
  const typed = current?.text ?? '';
  const statement = tokens.filter((token) => token !== current);
  const [command, ...args] = takeAfterLast(statement, ['pipe', 'open']);
  if (typed.includes('\\')) {
    const paths = completePath({ world, at, reader: untranslatedFormatter }, typed, true);
    // Each installer reads only one of the update's two packages.
    const other = sameName(command?.text ?? '', 'Add-WindowsPackage') ? '.msu' : '.cab';
    return offer(
      typed,
      paths.filter((path) => !path.endsWith(other)),
    );
  }
  if (command === undefined)
    return offer(typed, [...cmdlets.map(({ name }) => name).toSorted(), ...programNames]);
  const cmdlet = findCmdlet(command.text);
  if (cmdlet === undefined) return completeProgram(world, line, at, command);
  const unused = listParameters(cmdlet)
    .map(({ name }) => `-${name}`)
    .filter((name) => !args.some(({ text }) => sameName(text, name)));
  return offer(typed, typed.startsWith('-') ? unused : suggestValues(world, cmdlet, args, statement));
}
