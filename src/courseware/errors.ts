import { describeLevelError } from '#content';
import type { LevelError } from '#levels';
import { translateEnglish } from './translate.ts';

/** An invalid argument, and how to correct it. */
export interface UsageError {
  readonly message: string;
  readonly remedy: string;
}

/** Formats an error as `file:line:column: path: message`, with the suggested fix on the next line. */
export function formatLevelError(error: LevelError): string {
  const { message, remedy } = describeLevelError(error, translateEnglish);
  const path = error.path === '' ? '' : ` ${error.path}:`;
  return `${error.file}:${error.line}:${error.column}:${path} ${message}\n  ${remedy}`;
}
