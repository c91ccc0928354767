import { describeLevelError } from '#content';
import { decodeText, findNestingError, findSizeError, jsonLimits, type TextFileError } from '#files';
import { loadTranslations, translate } from '#i18n';
import { err, type Result } from '#kernel';

/** Decodes a file and checks its size and nesting depth. Returns the text or a localized error message. */
export async function readImportFileText(file: Blob): Promise<Result<string, string>> {
  const { progress } = jsonLimits;
  const tooLarge = findSizeError(file.size, progress);
  if (tooLarge !== null) return toErrorResult(tooLarge);
  const text = decodeText(new Uint8Array(await file.arrayBuffer()));
  if (!text.ok) return toErrorResult(text.error);
  const tooDeep = findNestingError(text.value, progress.depth);
  return tooDeep === null ? text : toErrorResult(tooDeep);
}

async function toErrorResult(error: TextFileError): Promise<Result<never, string>> {
  await loadTranslations();
  const { message, remedy } = describeLevelError(error, translate);
  return err(`${message} ${remedy}`);
}
