import type { Reason } from '#domain';
import { toWindowsErrorCode } from '../errors.ts';
import type {
  PromptMessageParams,
  PromptOutputItem,
  PromptOutputText,
  PromptTranslator,
} from '../prompt-types.ts';
import { renderOutput } from '../render.ts';
import { messageLine, rawLine } from '../responses.ts';
import type { PowerShellMessages } from '../text-keys.ts';

/**
 * What an error ends unless it is caught: its `statement`, or the whole `script`. A `fatal` error is a limit of the
 * simulator. No script can catch or suppress it, because it would then continue with a wrong result.
 */
type Severity = 'statement' | 'script' | 'fatal';

export class ScriptError extends Error {
  readonly output: PromptOutputItem;
  readonly exitCode: number;
  severity: Severity;
  /** The command whose name precedes the message. */
  source: string | undefined;

  constructor(output: PromptOutputItem, exitCode: number, severity: Severity = 'statement') {
    super('A PowerShell statement failed.');
    this.output = output;
    this.exitCode = exitCode;
    this.severity = severity;
  }
}

export const createError = (
  name: keyof PowerShellMessages['error'],
  params: PromptMessageParams = {},
  exitCode = 1,
): ScriptError => new ScriptError(messageLine(`powershell:error.${name}`, params), exitCode);

/** Creates the error for something that is not simulated, or that exceeds a limit. */
export const createFatalError = (
  name: keyof PowerShellMessages['fatal'],
  params: PromptMessageParams = {},
  exitCode = 1,
): ScriptError => new ScriptError(messageLine(`powershell:fatal.${name}`, params), exitCode, 'fatal');

export const notSimulated = (text: string): ScriptError => createFatalError('feature', { text });

export const toRejectionError = ({
  reason,
  params,
  errorCode,
}: Reason & { readonly errorCode?: number }): ScriptError =>
  new ScriptError({ kind: 'reason', reason, params }, toWindowsErrorCode(reason, errorCode));

/** Returns the result of `action`, or the error that it throws if a script could handle that error. */
export function attempt<T>(action: () => T): T | ScriptError {
  try {
    return action();
  } catch (error) {
    if (error instanceof ScriptError && error.severity !== 'fatal') return error;
    throw error;
  }
}

export const describeError = (reader: PromptTranslator, { output }: ScriptError): string =>
  renderOutput([output], reader).join('\n');

export const formatError = (reader: PromptTranslator, error: ScriptError): PromptOutputText => ({
  ...rawLine(`${error.source ?? 'PowerShell'} : ${describeError(reader, error)}`),
  tone: 'error',
});

export const formatWarning = (reader: PromptTranslator, warning: PromptOutputItem): PromptOutputText => ({
  ...messageLine('powershell:severity.warning', { text: renderOutput([warning], reader).join('\n') }),
  tone: 'warning',
});
