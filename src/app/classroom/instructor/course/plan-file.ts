import { stringify } from 'yaml';
import { parseYaml } from '#authoring';
import { type CoursePlan, DEFAULT_LAB_OPTIONS, readPlan } from '#classroom';
import { CREATED_WITH } from '#version';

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
    .sort((a, b) => countDays(a) - countDays(b) || a.activities.length - b.activities.length);

/** Formats a plan as YAML, without the options that have their default values. */
export function formatPlanFile(plan: CoursePlan): string {
  const defaults: Readonly<Record<string, unknown>> = { ...DEFAULT_LAB_OPTIONS, optional: false };
  const activities = plan.activities.map((activity) =>
    Object.fromEntries(Object.entries(activity).filter(([key, value]) => value !== defaults[key])),
  );
  return `# ${CREATED_WITH}\n${stringify({ ...plan, activities }, { aliasDuplicateObjects: false })}`;
}
