import { z } from 'zod/mini';
import { createTextLineSchema, type InstructorCommandBody, MAX_TEXT_LENGTH } from '#classroom';
import { commandSpecs, type FaultOnTarget } from '#domain';
import { isRecord, MINUTE_MS } from '#kernel';
import {
  type CompiledLevel,
  durationPattern,
  durationToMs,
  type LevelError,
  LevelErrorCollector,
  type LevelValuePath,
  parseWithSchema,
} from '#levels';
import { parseYamlUpload } from '../controls/yaml-upload.ts';
import { FaultTargetChecker, type LessonErrorCollectors } from './lesson-targets.ts';

type LessonCommand = Omit<InstructorCommandBody, 'id'>;

export interface LessonParseResult {
  /** Empty if there are errors. */
  readonly orders: readonly LessonCommand[];
  readonly errors: readonly LevelError[];
  /** Likely mistakes that could also be intended. The instructor decides whether to load the lesson. */
  readonly warnings: readonly LevelError[];
}

const MAX_STEPS = 500;

const listSchema = z.array(z.unknown()).check(z.maxLength(MAX_STEPS));
const stepSchema = z.strictObject({
  minute: z.number().check(z.nonnegative(), z.maximum(43_200)),
  say: z.optional(z.string().check(z.trim(), z.minLength(1), z.maxLength(MAX_TEXT_LENGTH))),
  fault: z.optional(z.unknown()),
  target: z.optional(z.unknown()),
});
const messageSchema = createTextLineSchema(MAX_TEXT_LENGTH);
const durationSchema = z.string().check(z.regex(durationPattern, 'duration'));

/**
 * Reads a lesson file and checks it against `level`. The file is a YAML list of steps, each with a minute and
 * a message, a fault, or both.
 */
export async function readLesson(source: File, level: CompiledLevel): Promise<LessonParseResult> {
  const file = await parseYamlUpload(source);
  if (file.problems.length > 0) return { orders: [], errors: file.problems, warnings: [] };
  const locate = ([, ...path]: LevelValuePath) => file.locate(path);
  const report = { errors: new LevelErrorCollector(locate), warnings: new LevelErrorCollector(locate) };
  const targets = new FaultTargetChecker(level, report);
  const steps = parseWithSchema(listSchema, file.value, ['lesson'], report.errors) ?? [];
  const orders = steps.flatMap((step, index) => readStep(step, ['lesson', index], targets, report));
  const errors = report.errors.list;
  return {
    orders: errors.length > 0 ? [] : orders,
    errors,
    warnings: [...file.warnings, ...report.warnings.list],
  };
}

function readStep(
  value: unknown,
  path: LevelValuePath,
  targets: FaultTargetChecker,
  { errors, warnings }: LessonErrorCollectors,
): readonly LessonCommand[] {
  const step = parseWithSchema(stepSchema, value, path, errors);
  if (step === null) return [];
  const { minute, say, fault, target } = step;
  const schedule = { to: 'all', at: Math.round(minute * MINUTE_MS) } as const;
  const messages = say === undefined ? [] : [{ ...schedule, say }];
  if (say !== undefined && !messageSchema.safeParse(say).success)
    errors.add([...path, 'say'], 'value.singleLine');
  if (fault === undefined) {
    if (say === undefined) errors.add(path, 'key.missing', { key: target === undefined ? 'say' : 'fault' });
    else if (target !== undefined) warnings.add(path, 'key.missing', { key: 'fault' });
    return messages;
  }
  const fields = { fault, target: withTakesMs(target, [...path, 'target'], errors) };
  const parsed = parseWithSchema(
    commandSpecs.injectFault.schema(),
    fields,
    path,
    errors,
  ) as FaultOnTarget | null;
  if (parsed === null) return [];
  const checked = targets.check(parsed, [...path, 'target']);
  return [...messages, { ...schedule, do: { type: 'injectFault', fault: parsed.fault, target: checked } }];
}

/** Converts a target's `takes: 5m`, as in level files, to the engine's `takesMs`. A lesson can use either. */
function withTakesMs(target: unknown, path: LevelValuePath, errors: LevelErrorCollector): unknown {
  if (!isRecord(target) || !('takes' in target) || 'takesMs' in target) return target;
  if (target['kind'] !== 'evs' && target['kind'] !== 'resource') return target;
  const { takes, ...rest } = target;
  const duration = parseWithSchema(durationSchema, takes, [...path, 'takes'], errors);
  return duration === null ? rest : { ...rest, takesMs: durationToMs(duration) };
}
