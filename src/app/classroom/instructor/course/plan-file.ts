import { stringify } from 'yaml';
import { parseYaml, type YamlFile } from '#authoring';
import { type CoursePlan, coursePlanSchema, DEFAULT_LAB_OPTIONS, plannedActivitySchemas } from '#classroom';
import { selectTranslation } from '#i18n';
import { err, ok, type Result } from '#kernel';
import { type LevelError, LevelErrorCollector, type LevelValuePath, parseWithSchema } from '#levels';
import { isRecord } from '../../../platform/store/parse.ts';

/** The keys whose text can be given by language, as in `title: { en: …, de: … }`. */
const TEXT_KEYS = new Set(['title', 'quiz', 'say']);

function localize(value: unknown, language: string): unknown {
  if (Array.isArray(value)) return value.map((one) => localize(one, language));
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [
      key,
      TEXT_KEYS.has(key) && isRecord(one) ? selectTranslation(one, language) : localize(one, language),
    ]),
  );
}

/** Validates a parsed plan file, and selects its texts for a language. */
export function readPlan(file: YamlFile, language: string): Result<CoursePlan, readonly LevelError[]> {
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
  return plan === null ? err(errors.list) : ok(plan);
}

const builtInFiles = import.meta.glob<string>('/courses/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const countDays = ({ activities }: CoursePlan): number => activities.at(-1)?.day ?? 1;

/** Returns the plans that ship with the game, shortest first. */
export const listBuiltInPlans = (language: string): readonly CoursePlan[] =>
  Object.entries(builtInFiles)
    .flatMap(([name, text]) => {
      const plan = readPlan(parseYaml(text, name, 'mixed'), language);
      return plan.ok ? [plan.value] : [];
    })
    .sort((a, b) => countDays(a) - countDays(b));

/** Formats a plan as YAML, without the options that have their default values. */
export function formatPlanFile(plan: CoursePlan): string {
  const defaults: Readonly<Record<string, unknown>> = { ...DEFAULT_LAB_OPTIONS, optional: false };
  const activities = plan.activities.map((activity) =>
    Object.fromEntries(Object.entries(activity).filter(([key, value]) => value !== defaults[key])),
  );
  return stringify({ ...plan, activities }, { aliasDuplicateObjects: false });
}
