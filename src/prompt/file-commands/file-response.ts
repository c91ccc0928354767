import type { Command } from '#domain';
import type { ProgramCall, ProgramResponse, PromptOutputItem, ShellState } from '../prompt-types.ts';
import { messageLine, outputResponse, systemLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { describeOmissions, type FileSelection } from './file-selection.ts';

export const failure = (line: PromptOutputItem): ProgramResponse => outputResponse([line], 1);

export const badSyntax: ProgramResponse = failure(messageLine('shell.badSyntax'));

/** Splits the arguments into paths and lowercase switches. Returns an error response for an invalid switch. */
export function parseFileArguments({ words }: ProgramCall, allowed: readonly string[]) {
  const parts = words.map((word) => stripQuotes(word).split('/'));
  const switches = parts.flatMap(([, ...rest]) => rest.map((each) => each.toLowerCase()));
  const invalid = switches.find((each) => !allowed.includes(each));
  const error = invalid === undefined ? null : failure(systemLine('invalidSwitch', { word: `/${invalid}` }));
  return { paths: parts.flatMap(([path]) => path || []), switches, error };
}

interface FileOperation {
  readonly selections: readonly FileSelection[];
  readonly commands: readonly Command[];
  /** The user's files after the operation. */
  readonly files: ShellState['files'];
  /** The output if the operation succeeds. */
  readonly output: readonly PromptOutputItem[];
}

/** Submits a file operation. It fails if it is rejected, affects no file or meets a locked file. */
export function fileResponse(operation: FileOperation): ProgramResponse {
  const { selections } = operation;
  return selections.every(({ names }) => names.length === 0)
    ? outputResponse(selections.flatMap(describeOmissions), 1)
    : submitFileOperation(operation, 1);
}

/** Like `fileResponse`, for a program with its own failure code that can succeed without affecting a file. */
export function submitFileOperation(
  { selections, commands, files, output }: FileOperation,
  failureCode: number,
): ProgramResponse {
  const omissions = selections.flatMap(describeOmissions);
  return {
    commands,
    outcome: (results) => {
      const rejected = results.find((result) => !result.ok);
      if (rejected !== undefined)
        return {
          output: [{ kind: 'reason', reason: rejected.reason, params: rejected.params }],
          exitCode: failureCode,
        };
      const exitCode = selections.some(({ locked }) => locked.length > 0) ? failureCode : 0;
      return { output: [...output, ...omissions], exitCode, files };
    },
  };
}
