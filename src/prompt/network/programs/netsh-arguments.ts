import type { Command, ComputerNode, World } from '#domain';
import type { ProgramResponse } from '../../prompt-types.ts';
import { commandResponse } from '../../responses.ts';
import { line } from '../output.ts';

export type NetshValues = Readonly<Partial<Record<string, string>>>;

/** A `netsh` command that does not apply to a connection. */
export interface NetshCommand {
  /** The parameters, in the order in which they can be given without tags. */
  readonly tags: readonly string[];
  readonly run: (world: World, node: ComputerNode, values: NetshValues) => ProgramResponse;
  /** Lists the arguments that Tab completes. */
  readonly complete?: (world: World) => readonly string[];
}

/** Assigns `tag=value` and untagged arguments to parameters. Returns the first invalid argument, if any. */
export function parseValues(args: readonly string[], tags: readonly string[]): NetshValues | string {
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

/** Submits commands and prints "Ok." or the reason for a rejection. */
export const submit = (commands: readonly Command[], tellsWarnings = false): ProgramResponse =>
  commandResponse({
    commands,
    tellsWarnings,
    getOutput: () => [line('netsh.ok')],
    formatError: () => [],
    mapErrorCode: () => 1,
  });
