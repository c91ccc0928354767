export { listProgramCalls } from './command-line.ts';
export { commandShell } from './command-shell.ts';
export { jetErrors } from './databases/jet-errors.ts';
export { isFailureExitCode, toWindowsErrorCode, type WindowsErrorCode, windowsErrorCodes } from './errors.ts';
export { sampleNames } from './example-names.ts';
export { checkWritable, writeUserFile } from './files/file-access.ts';
export { toScriptFiles } from './files/level-scripts.ts';
export { describeValidationFinding } from './files/validation-reports.ts';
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
export { getEventMessage } from './powershell/cmdlets/log-cmdlets.ts';
export { listAvailableDisks } from './powershell/cmdlets/storage-cmdlets.ts';
export { powerShell } from './powershell/powershell.ts';
export { deserializeSession, serializeSession } from './powershell/stored-session.ts';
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
  Shell,
  ShellState,
  TabCompletions,
} from './prompt-types.ts';
export { renderOutput } from './render.ts';
export { EXIT_COMMAND_NOT_FOUND } from './responses.ts';
export { getServerShell, planCommandLine } from './server-shell.ts';
export {
  finishCommand,
  formatPromptString,
  initialShellState,
  untranslatedFormatter,
} from './shell.ts';
export { submitPlannedCommand } from './submit.ts';
export { getTabCompletions } from './tab-completions.ts';
export { type PromptMessageKey, toTranslationKey } from './text-keys.ts';
