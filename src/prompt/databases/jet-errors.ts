import type { Reason, ReasonCode } from '#domain';
import type { PromptOutputAndExitCode, PromptOutputItem } from '../prompt-types.ts';
import { blankLine } from '../responses.ts';
import { databaseLine } from './messages.ts';

/** The errors of the Extensible Storage Engine (esent.h) that the game shows. The tools use them as exit codes. */
export const jetErrors = {
  BadPageLink: -327,
  LogWriteFail: -510,
  MissingLogFile: -528,
  RequiredLogFilesMissing: -543,
  SoftRecoveryOnBackupDatabase: -544,
  DatabaseDirtyShutdown: -550,
  InvalidParameter: -1003,
  ReadVerifyFailure: -1018,
  DiskIO: -1022,
  InvalidPath: -1023,
  FileAccessDenied: -1032,
  TermInProgress: -1000,
  DatabaseCorrupted: -1206,
  DiskFull: -1808,
  FileNotFound: -1811,
  FileInvalidType: -1812,
  SLVStreamingFileMissing: -2204,
} as const;

export type JetError = keyof typeof jetErrors;

const errorByReason: Readonly<Partial<Record<ReasonCode, JetError>>> = {
  'database.mounted': 'FileAccessDenied',
  'database.inUse': 'FileAccessDenied',
  'store.beingMoved': 'FileAccessDenied',
  'database.dirty': 'DatabaseDirtyShutdown',
  'database.logMissing': 'RequiredLogFilesMissing',
  'database.noRestorePending': 'FileNotFound',
  'database.streamMissing': 'SLVStreamingFileMissing',
  'database.noneInFolder': 'FileNotFound',
  'store.damaged': 'DatabaseCorrupted',
  'file.notFound': 'FileNotFound',
  'file.noSpace': 'DiskFull',
  'file.pathUnreachable': 'InvalidPath',
  'path.invalid': 'InvalidPath',
};

/** Prints the details, followed by the line with which the tools report an error. */
export function jetFailure(
  error: JetError,
  ...details: readonly PromptOutputItem[]
): PromptOutputAndExitCode {
  const exitCode = jetErrors[error];
  const summary = databaseLine('tool.terminated', { code: exitCode, name: `JET_err${error}` });
  return { output: [...details, blankLine, summary], exitCode };
}

export const jetRejection = ({ reason, params }: Reason): PromptOutputAndExitCode =>
  jetFailure(errorByReason[reason] ?? 'FileAccessDenied', { kind: 'reason', reason, params });

export const jetSuccess = (...details: readonly PromptOutputItem[]): PromptOutputAndExitCode => ({
  output: [...details, blankLine, databaseLine('tool.succeeded')],
  exitCode: 0,
});
