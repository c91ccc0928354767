import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { err, ok, type Result } from '#kernel';
import { type LtiSettings, readLtiSettings } from '#server';
import { type Output, reportUsage } from './output.ts';

/** Reads `lti.json` in the data folder; null if there is none. On failure, it reports the errors and returns the exit code. */
export function readLtiFile(folder: string, output: Output): Result<LtiSettings | null, number> {
  const file = join(folder, 'lti.json');
  if (!existsSync(file)) return ok(null);
  const settings = readLtiSettings(readFileSync(file, 'utf8'));
  if (settings.ok) return settings;
  const remedy = 'Correct it; docs/lms.md has an example.';
  return err(reportUsage(output, { message: `${file}: ${settings.error}.`, remedy }));
}
