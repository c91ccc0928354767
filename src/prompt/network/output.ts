import type { ComputerNode } from '#domain';
import type {
  Program,
  ProgramCall,
  ProgramResponse,
  PromptMessageParams,
  PromptOutputItem,
  PromptOutputText,
} from '../prompt-types.ts';
import { messageLine, outputResponse } from '../responses.ts';
import type { NetworkMessageName } from '../text-keys.ts';
import { stripQuotes } from '../tokens.ts';
import { findSender, type Sender } from './reachability.ts';

/** Creates an output line from the `prompt-network` namespace. */
export function line(name: NetworkMessageName, params: PromptMessageParams = {}): PromptOutputText {
  return messageLine(`prompt-network:${name}`, params);
}

/** Prints one message and exits with code 1. */
export function failWith(name: NetworkMessageName, params: PromptMessageParams = {}): ProgramResponse {
  return outputResponse([line(name, params)], 1);
}

/** Rejects an argument and prints the program's syntax. */
export function rejectArgument(argument: string, help: NetworkMessageName): ProgramResponse {
  const output: readonly PromptOutputItem[] = [line('badArgument', { argument }), line(help)];
  return outputResponse(output, 1);
}

/** A program call with its arguments unquoted and its computer resolved. */
export interface NetworkCall extends ProgramCall {
  readonly args: readonly string[];
  readonly from: Sender;
}

/** Defines a program that runs on a server or a workstation and prints `help` for `/?`. */
export function networkProgram(
  help: NetworkMessageName,
  run: (call: NetworkCall) => ProgramResponse,
): Program {
  return (call) => {
    const args = call.words.map(stripQuotes);
    const from = findSender(call.world, call.at);
    if (args.some((arg) => /^[/-]?\?$/.test(arg))) return outputResponse([line(help)]);
    return from === undefined ? failWith(help) : run({ ...call, args, from });
  };
}

/** Defines a program that runs only on a server. */
export function serverProgram(
  help: NetworkMessageName,
  run: (call: NetworkCall, node: ComputerNode) => ProgramResponse,
): Program {
  return networkProgram(help, (call) =>
    call.from.kind === 'server' ? run(call, call.from.node) : failWith(help),
  );
}

/** Splits a switch such as `/test:DNS` into its lowercase name and its value. */
export function parseSwitch(arg: string): { readonly name: string; readonly value: string } {
  const [, name = '', value = ''] = /^[/-]([a-z_]+)(?:[:=](.*))?$/i.exec(arg) ?? [];
  return { name: name.toLowerCase(), value };
}
