export { type Completion, getTabCompletions } from './completion.ts';
export { isFailureExitCode, toWindowsErrorCode, type WindowsErrorCode, windowsErrorCodes } from './errors.ts';
export type {
  CommandLinePlan,
  PromptColumn,
  PromptEffect,
  PromptFormatter,
  PromptMessageParams,
  PromptOutcome,
  PromptOutputItem,
  PromptTranslator,
  PromptWait,
  ShellState,
} from './prompt-types.ts';
export { renderOutput } from './render.ts';
export { formatPromptString, initialShellState, interpretCommandLine } from './shell.ts';
export { type PromptMessageKey, promptMessageKeys } from './text-keys.ts';
