export { listProgramCalls } from './command-line.ts';
export { isFailureExitCode, toWindowsErrorCode, type WindowsErrorCode, windowsErrorCodes } from './errors.ts';
export {
  findMailbox,
  findMailSymptom,
  listClientKindsInUse,
  listMailboxes,
  type Mailbox,
  type MailSymptom,
  type MessageStatus,
  SAMPLE_MAILBOXES,
  sendTestMessage,
} from './network/mailboxes.ts';
export { listZoneRecords } from './network/names.ts';
export { workstationName } from './network/reachability.ts';
export { listProgramDescriptions } from './program-descriptions.ts';
export { progressDots } from './progress.ts';
export type {
  CommandLinePlan,
  PipedTextFormatter,
  PromptColumn,
  PromptEffect,
  PromptMessageParams,
  PromptOutputAndExitCode,
  PromptOutputItem,
  PromptTranslator,
  PromptWait,
  ShellState,
} from './prompt-types.ts';
export { renderOutput } from './render.ts';
export { EXIT_COMMAND_NOT_FOUND } from './responses.ts';
export {
  finishCommand,
  formatPromptString,
  initialShellState,
  planCommandLine,
  untranslatedFormatter,
} from './shell.ts';
export { getTabCompletions, type TabCompletions } from './tab-completions.ts';
export { type PromptMessageKey, toTranslationKey } from './text-keys.ts';
