import type { ComputerNode, World } from '#domain';
import { sameName } from '#domain/selectors';
import { err, ok, type Result } from '#kernel';
import { notSimulatedResponse } from '../programs/switch-table.ts';
import type { ProgramResponse, ShellState } from '../prompt-types.ts';
import { matchesAbbreviation, splitList, stripQuotes } from '../tokens.ts';
import { type ClusterCommandLine, type ParsedOption, usageErrorResponse } from './cluster-command-line.ts';

/** The syntax of a cluster.exe option. */
export interface OptionSpec {
  /**
   * The option name, with its optional suffix in brackets. `force[cleanup]` can be abbreviated to `/force`.
   */
  readonly spelling: string;
  /** An abbreviation that is not a prefix of the name, such as `props`. */
  readonly alias?: string;
  /** Whether the option takes a value after a colon. `seconds` means an optional number. */
  readonly value: 'none' | 'optional' | 'required' | 'seconds';
  /** Whether arguments can follow the option, as properties follow `/prop`. */
  readonly words?: boolean;
  /** Whether the option can be repeated. */
  readonly many?: boolean;
  /** Whether the value is a list of names. That of a repeatable option always is. */
  readonly isList?: true;
  /** The actions that this option modifies. If this is omitted, the option is itself an action. */
  readonly addsTo?: readonly string[];
  /** Other actions that this action can be combined with. */
  readonly joins?: readonly string[];
  /** The actions that run without this option, and say so. */
  readonly noEffectOn?: readonly string[];
}

/** A subcommand's options, keyed by ID. */
export type OptionSpecs = Readonly<Record<string, OptionSpec>>;

/** A parsed invocation of a cluster.exe subcommand. */
export interface SubcommandCall {
  readonly world: World;
  readonly at: ShellState;
  /** The server that the command prompt is running on. */
  readonly local: ComputerNode;
  /** The node that receives the request. */
  readonly connectedNode: string;
  readonly name: string | null;
  /** The cluster name as typed, or null for the local server's cluster. */
  readonly cluster: string | null;
  /** The options and their IDs, in command-line order. */
  readonly uses: readonly (readonly [id: string, option: ParsedOption])[];
}

/** Defines the options and actions of a cluster.exe subcommand. */
export interface SubcommandSpec {
  readonly options: OptionSpecs;
  /** The spellings of the real program's options that the simulation refuses. */
  readonly notSimulated?: readonly string[];
  /** The ID of the action that runs if the command line does not specify one. */
  readonly fallback: string;
  /** Actions that can be combined on one command line and are merged into a single engine command. */
  readonly together: readonly string[];
  /** Actions that do not require a running Cluster service on the target. */
  readonly withoutCluster: readonly string[];
  readonly actions: Readonly<Record<string, (call: SubcommandCall) => ProgramResponse>>;
}

export function hasOption(call: SubcommandCall, id: string): boolean {
  return call.uses.some(([use]) => use === id);
}

/** Returns an option's unquoted value, or undefined if the option or its value is missing. */
export function getOptionValue(call: SubcommandCall, id: string): string | undefined {
  const value = call.uses.find(([use]) => use === id)?.[1].value ?? null;
  return value === null ? undefined : stripQuotes(value);
}

/** Returns the nonempty comma-separated values from every occurrence of an option. */
export function getOptionValues(call: Pick<SubcommandCall, 'uses'>, id: string): readonly string[] {
  return call.uses
    .filter(([use]) => use === id)
    .flatMap(([, { value }]) => (value === null ? [] : splitList(value)))
    .filter((part) => part !== '');
}

/** Returns an option's value and following arguments, so `/prop:Name` and `/prop Name` are equivalent. */
export function getOptionValueAndArgs(call: SubcommandCall, id: string): readonly string[] {
  return call.uses
    .filter(([use]) => use === id)
    .flatMap(([, { value, params }]) => [...(value === null || value === '' ? [] : [value]), ...params]);
}

/** Validates the options, resolves them to IDs and determines the main action. */
export function resolveOptions(
  line: ClusterCommandLine,
  spec: SubcommandSpec,
): Result<{ readonly uses: SubcommandCall['uses']; readonly main: string }, ProgramResponse> {
  const uses: (readonly [string, ParsedOption])[] = [];
  for (const option of line.options) {
    const [id, optionSpec] =
      Object.entries(spec.options).find(([, { spelling, alias = spelling }]) =>
        [spelling, alias].some((pattern) => matchesAbbreviation(pattern, option.word)),
      ) ?? [];
    const shown = `/${option.word}`;
    if (spec.notSimulated?.some((spelling) => matchesAbbreviation(spelling, option.word)) === true)
      return err(notSimulatedResponse('cluster', shown));
    if (id === undefined || optionSpec === undefined)
      return err(usageErrorResponse(line.object, 'usage.unknownOption', { option: shown }));
    const errorKey = findUsageError(option, optionSpec);
    if (errorKey !== null)
      return err(
        usageErrorResponse(line.object, errorKey, {
          option: shown,
          word: stripQuotes(option.params[0] ?? ''),
        }),
      );
    if (optionSpec.many !== true && uses.some(([use]) => use === id))
      return err(usageErrorResponse(line.object, 'usage.repeated', { option: shown }));
    uses.push([id, option]);
  }
  const repeated = findRepeatedItem(spec, uses);
  if (repeated !== undefined)
    return err(usageErrorResponse(line.object, 'usage.repeatedItem', { word: repeated }));
  return resolveMainAction(line, spec, uses);
}

/** Finds a node, resource or key that the lists on a command line name more than once. */
function findRepeatedItem(spec: SubcommandSpec, uses: SubcommandCall['uses']): string | undefined {
  const lists = Object.entries(spec.options).filter(([, { many, isList }]) => many ?? isList);
  return lists
    .map(([id]) => getOptionValues({ uses }, id))
    .flatMap((items) =>
      items.filter((item, index) => items.slice(0, index).some((one) => sameName(one, item))),
    )[0];
}

function findUsageError({ value, params }: ParsedOption, spec: OptionSpec) {
  const empty = value === null || (spec.many === true ? /^[\s,]*$/ : /^\s*$/).test(stripQuotes(value));
  if (spec.words !== true && params.length > 0) return 'usage.extraParameter';
  if (spec.value === 'none' && value !== null) return 'usage.extraValue';
  if (spec.value === 'required' && empty) return 'usage.missingValue';
  if (spec.value === 'optional' && value !== null && empty) return 'usage.missingValue';
  if (spec.value === 'seconds' && value !== null && !/^\d{1,6}$/.test(stripQuotes(value)))
    return 'usage.notSeconds';
  return null;
}

function resolveMainAction(
  line: ClusterCommandLine,
  spec: SubcommandSpec,
  uses: SubcommandCall['uses'],
): Result<{ readonly uses: SubcommandCall['uses']; readonly main: string }, ProgramResponse> {
  const mains = uses.map(([id]) => id).filter((id) => spec.options[id]?.addsTo === undefined);
  const main = spec.together.find((id) => mains.includes(id)) ?? mains[0] ?? spec.fallback;
  const isPart = (id: string): boolean =>
    spec.together.includes(id) || spec.options[id]?.joins?.includes(main) === true;
  const incompatible = mains.find((id) => id !== main && !isPart(id));
  const mixed = incompatible ?? (spec.together.includes(main) ? undefined : mains.find((id) => id !== main));
  if (mixed !== undefined) return err(usageErrorResponse(line.object, 'usage.tooManyOptions'));
  const strayModifier = uses.find(([id]) => spec.options[id]?.addsTo?.includes(main) === false);
  if (strayModifier !== undefined)
    return err(usageErrorResponse(line.object, 'usage.notAlone', { option: `/${strayModifier[1].word}` }));
  return ok({ uses, main });
}
