import { findMisnamedFileErrors, joinIgnoringCase, listFolderEntries } from '#courseware';
import { findFileName } from '#files';
import { err, ok, type Result } from '#kernel';
import { LevelErrorCollector, parseWithSchema } from '#levels';
import { type LtiSettings, ltiSettingsSchema } from '#server';
import { readJsonWithLocations } from './json-source.ts';
import { type Output, reportLevelErrors } from './output.ts';

const NAME = 'lti.json';

/**
 * Reads `lti.json` in the data folder; null if there is none. On failure, it reports the errors and returns
 * the exit code.
 */
export function readLtiFile(folder: string, output: Output): Result<LtiSettings | null, number> {
  const names = listFolderEntries(folder);
  if (findFileName(names, NAME) === undefined) {
    // An unreadable data folder is reported when the database is opened.
    if (names.length > 0)
      reportLevelErrors(
        output,
        findMisnamedFileErrors(folder, (name) => name === NAME),
      );
    return ok(null);
  }
  const file = readJsonWithLocations(joinIgnoringCase(folder, NAME));
  if (file.problems.length > 0) return err(reportLevelErrors(output, file.problems));
  reportLevelErrors(output, file.warnings);
  const errors = new LevelErrorCollector(([, ...path]) => file.locate(path));
  const settings = parseWithSchema(ltiSettingsSchema, file.value, ['lti'], errors);
  return settings === null ? err(reportLevelErrors(output, errors.list)) : ok(settings);
}
