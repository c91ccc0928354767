import { describeLevelError } from '#content';
import { decodeText, jsonLimits, nestingFault, sizeFault, type TextFault } from '#files';
import { loadTexts, translate } from '#i18n';
import { err, type Result } from '#kernel';

/** Decodes a file and checks its size and nesting depth. Returns the text or a localized error message. */
export async function readImport(file: Blob): Promise<Result<string, string>> {
  const { progress } = jsonLimits;
  const tooLarge = sizeFault(file.size, progress);
  if (tooLarge !== null) return refuse(tooLarge);
  const text = decodeText(new Uint8Array(await file.arrayBuffer()));
  if (!text.ok) return refuse(text.error);
  const tooDeep = nestingFault(text.value, progress.depth);
  return tooDeep === null ? text : refuse(tooDeep);
}

async function refuse(fault: TextFault): Promise<Result<never, string>> {
  await loadTexts('game');
  const { message, remedy } = describeLevelError(fault, translate);
  return err(`${message} ${remedy}`);
}
