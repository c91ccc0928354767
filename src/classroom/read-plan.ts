import { selectTranslation } from '#i18n/languages';
import { err, isRecord, ok, type Result } from '#kernel';
import {
  type LevelError,
  LevelErrorCollector,
  type LevelValuePath,
  parseWithSchema,
  type SourceLocation,
} from '#levels';
import { type CoursePlan, coursePlanSchema, plannedActivitySchemas } from './course-plan.ts';

/** A parsed YAML file. The parser belongs to the caller, which reads it from a disk or an upload. */
interface ParsedFile {
  readonly value: unknown;
  readonly problems: readonly LevelError[];
  readonly warnings: readonly LevelError[];
  readonly locate: (path: LevelValuePath) => SourceLocation;
}

/** The keys whose text can be given by language, as in `title: { en: …, de: … }`. */
const TEXT_KEYS = new Set(['title', 'quiz', 'say']);

/** Selects each text in the language, or else in English, or else in the first language that it has. */
function localize(value: unknown, language: string): unknown {
  if (Array.isArray(value)) return value.map((one) => localize(one, language));
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [
      key,
      TEXT_KEYS.has(key) && isRecord(one)
        ? (selectTranslation(one, language) ?? Object.values(one)[0])
        : localize(one, language),
    ]),
  );
}

/** Validates a parsed plan file, and selects its texts for a language. */
export function readPlan(file: ParsedFile, language: string): Result<CoursePlan, readonly LevelError[]> {
  if (file.problems.length > 0) return err(file.problems);
  const errors = new LevelErrorCollector(([, ...path]: LevelValuePath) => file.locate(path));
  const value = localize(file.value, language);
  // Check each activity against its own kind first, because an error in a union does not name the field.
  const activities: unknown = isRecord(value) ? value['activities'] : [];
  for (const [index, activity] of (Array.isArray(activities) ? activities : []).entries()) {
    const kind = (['quiz', 'exam'] as const).find((key) => isRecord(activity) && key in activity) ?? 'lab';
    parseWithSchema(plannedActivitySchemas[kind], activity, ['lesson', 'activities', index], errors);
  }
  const plan = errors.list.length > 0 ? null : parseWithSchema(coursePlanSchema, value, ['lesson'], errors);
  // A warning can name the cause of an error, as when a title is missing because it starts with `#`.
  return plan === null ? err([...errors.list, ...file.warnings]) : ok(plan);
}
