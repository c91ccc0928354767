import { moduleIndex } from 'virtual:learning-path';
import { type CourseCatalog, type CoursePlan, type PlannedLab, readPlan } from '#classroom';
import { commandSpecs, type FaultOnTarget } from '#domain';
import { err, findClosestMatch, ok, type Result } from '#kernel';
import {
  type CompiledLevel,
  type LevelError,
  LevelErrorCollector,
  type LevelValuePath,
  parseWithSchema,
} from '#levels';
import { toChallengeId } from '#session';
import { parseYamlUpload } from '../controls/yaml-upload.ts';
import { FaultTargetChecker, type LessonErrorCollectors } from '../lesson/lesson-targets.ts';

export interface PlanContext {
  readonly language: string;
  readonly catalog: CourseCatalog;
  readonly levelIds: readonly string[];
  /** Returns null for a level that only the server can load. */
  readonly loadLevel: (id: string) => Promise<CompiledLevel | null>;
}

export interface ImportedPlan {
  readonly plan: CoursePlan;
  /** Likely mistakes in the file, such as a `#` that cuts off a title. */
  readonly warnings: readonly LevelError[];
}

const idsOf = (list: readonly { readonly id: string }[]) => list.map(({ id }) => id);

/** Reads a plan file, and checks that its modules, levels, exams, topics and fault targets exist. */
export async function importPlan(
  source: File,
  context: PlanContext,
): Promise<Result<ImportedPlan, readonly LevelError[]>> {
  const file = await parseYamlUpload(source);
  const plan = readPlan(file, context.language);
  if (!plan.ok) return plan;
  const locate = ([, ...path]: LevelValuePath) => file.locate(path);
  const report = { errors: new LevelErrorCollector(locate), warnings: new LevelErrorCollector(locate) };
  const { exams, topics } = context.catalog;
  const requireKnown = (name: string, known: readonly string[], path: LevelValuePath) => {
    if (known.includes(name)) return true;
    const meant = findClosestMatch(name, known);
    if (meant === null) report.errors.add(path, 'value.notOneOf', { found: name, allowed: known.join(', ') });
    else report.errors.add(path, 'value.formatMeant', { found: name, format: 'ID', meant });
    return false;
  };
  for (const [index, activity] of plan.value.activities.entries()) {
    const path: LevelValuePath = ['lesson', 'activities', index];
    if (activity.introduction !== undefined)
      requireKnown(activity.introduction, idsOf(moduleIndex), [...path, 'introduction']);
    if ('exam' in activity) requireKnown(activity.exam, idsOf(exams), [...path, 'exam']);
    else if ('quiz' in activity)
      for (const [at, topic] of activity.topics.entries())
        requireKnown(topic, idsOf(topics), [...path, 'topics', at]);
    // The server checks a year's design, and whether its challenge offers one.
    else if (context.levelIds.includes(toChallengeId(activity.lab) ?? '')) continue;
    else if (requireKnown(activity.lab, context.levelIds, [...path, 'lab']) && activity.lesson !== undefined)
      activity.lesson = checkLesson(
        activity.lesson,
        await context.loadLevel(activity.lab),
        [...path, 'lesson'],
        report,
      );
  }
  const { warnings } = file;
  return report.errors.list.length > 0
    ? err([...report.errors.list, ...warnings])
    : ok({ plan: plan.value, warnings });
}

/** Reports invalid faults, and returns the steps with their targets spelled as in the level. */
function checkLesson(
  steps: NonNullable<PlannedLab['lesson']>,
  level: CompiledLevel | null,
  path: LevelValuePath,
  report: LessonErrorCollectors,
): PlannedLab['lesson'] {
  const targets = level && new FaultTargetChecker(level, report);
  return steps.map((step, index) => {
    const { say, fault, target } = step;
    if (say !== undefined && fault === undefined && target === undefined) return step;
    const schema = commandSpecs.injectFault.schema();
    const parsed = parseWithSchema(
      schema,
      { fault, target },
      [...path, index],
      report.errors,
    ) as FaultOnTarget | null;
    return parsed && targets
      ? { ...step, target: { ...targets.check(parsed, [...path, index, 'target']) } }
      : step;
  });
}
