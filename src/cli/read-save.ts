import { existsSync, statSync } from 'node:fs';
import { describeSaveFileError } from '#content';
import { listBuiltInLevelIds, loadLevel, readJsonFileAsText } from '#courseware';
import { translateEnglish } from '#courseware/translate';
import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import type { Session } from '#session';
import { type Output, reportLevelErrors, reportUsageError } from './output.ts';

/** Opens a save file from any release. If it is invalid, reports the error and returns null. */
export async function openSaveOrReport(path: string, output: Output): Promise<Session | null> {
  const text = readSaveText(path, output);
  return text === null ? null : openSaveContent(path, text, output);
}

/** Reads a JSON file. If it cannot be read, reports the error and returns null. */
export function readSaveText(path: string, output: Output): string | null {
  if (!existsSync(path) || !statSync(path).isFile()) {
    const remedy = 'Specify a file that was exported from the game.';
    reportUsageError(output, { message: `The file ${JSON.stringify(path)} was not found.`, remedy });
    return null;
  }
  const text = readJsonFileAsText(path);
  if (text.ok) return text.value;
  reportLevelErrors(output, [text.error]);
  return null;
}

/** Like `openSaveOrReport`, for the JSON text or the parsed value of a save that was read from `path`. */
export async function openSaveContent(path: string, save: unknown, output: Output): Promise<Session | null> {
  const opened = await openAnySave(save, findBuiltInLevel);
  if (opened.ok) return opened.value;
  const place = opened.error.path === '' ? '' : `${opened.error.path}: `;
  output.error(`${path}: ${place}${describeSaveFileError(opened.error, translateEnglish)}`);
  return null;
}

export function findBuiltInLevel(id: string): CompiledLevel | null {
  if (!listBuiltInLevelIds().includes(id)) return null;
  const level = loadLevel(id);
  return level.ok ? level.value : null;
}
