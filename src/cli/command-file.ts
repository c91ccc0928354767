import { existsSync, statSync } from 'node:fs';
import { type LoadError, readYamlFile } from '#courseware';
import { err, ok, type Result } from '#kernel';
import {
  type CompiledLevel,
  type CompiledScriptStep,
  compileSteps,
  LevelErrorCollector,
  type LevelValuePath,
  parseWithSchema,
  solutionSchema,
} from '#levels';
import { filterByVariants } from '#session';
import type { Output } from './output.ts';

/**
 * Reads a command file, either in `solution.yaml` format or as a plain list of steps or commands. Returns the steps
 * that apply to the run.
 *
 * @param level the run's level, with the variants that its seed selected
 * @param template the level with all of its variants, if it is available
 */
export function readCommandFile(
  path: string,
  level: CompiledLevel,
  template: CompiledLevel | null,
  output: Output,
): Result<readonly CompiledScriptStep[], LoadError> {
  if (!existsSync(path) || !statSync(path).isFile()) {
    const remedy = 'Specify a YAML file in the same format as solution.yaml.';
    return err({
      kind: 'usage',
      error: { message: `The file ${JSON.stringify(path)} was not found.`, remedy },
    });
  }
  const file = readYamlFile(path);
  if (file.problems.length > 0) return err({ kind: 'level', errors: file.problems });
  const isList = Array.isArray(file.value);
  const locate = ([, ...steps]: LevelValuePath) => file.locate(isList ? steps.slice(1) : steps);
  const errors = new LevelErrorCollector(locate);
  const shape = parseWithSchema(solutionSchema, asScript(file.value), ['solution'], errors);
  const steps = shape === null ? [] : compileSteps(shape.steps, ['solution', 'steps'], errors);
  const known = listKnownNames(level, template);
  for (const [index, step] of (shape?.steps ?? []).entries())
    for (const { key, what, names } of known) {
      const name = step[key];
      if (name === undefined || names.includes(name)) continue;
      const remedy = names.length === 0 ? { cause: 'none', key } : { known: names.join(', ') };
      errors.add(['solution', 'steps', index, key], 'name.unknown', { name, what, ...remedy });
    }
  if (errors.list.length > 0) return err({ kind: 'level', errors: errors.list });
  // A step with `for` applies only to its variant. A level without variants ignores the key.
  const script = level.drawn === undefined ? steps : filterByVariants(level.drawn, steps);
  const faults = listFaultNames([level.setup]);
  const blocked = script.find(({ untilFault }) => untilFault !== undefined && !faults.includes(untilFault));
  if (blocked !== undefined)
    output.error(
      `Warning: Step ${steps.indexOf(blocked) + 1} waits for the fault "${blocked.untilFault}", which is not part of ` +
        'this run, so the script stops there. Limit the step to its variant with "for", or use a different seed.',
    );
  return ok(script);
}

/** The names that a key of a step can contain. */
interface KnownNames {
  readonly key: 'untilObjective' | 'untilFault' | 'for';
  readonly what: string;
  readonly names: readonly string[];
}

/** One file can serve every seed, so it may name the variants that were not selected, and their faults. */
function listKnownNames(
  { setup, drawn }: CompiledLevel,
  template: CompiledLevel | null,
): readonly KnownNames[] {
  const objectives: KnownNames = {
    key: 'untilObjective',
    what: 'objective',
    names: setup.objectives.map(({ id }) => id),
  };
  const variants = template?.twists?.flatMap(({ from }) => from) ?? [];
  const faults: KnownNames = {
    key: 'untilFault',
    what: 'fault',
    names: listFaultNames([setup, ...variants]),
  };
  if (drawn === undefined) return [objectives, faults];
  if (variants.length === 0) return [objectives];
  const ids = new Set([...variants.map(({ id }) => id), ...drawn]);
  return [objectives, faults, { key: 'for', what: 'variant', names: [...ids] }];
}

/** Lists the faults and colleague actions, named as in a level file. */
function listFaultNames(
  owners: readonly Pick<CompiledLevel['setup'], 'faults' | 'colleagues'>[],
): readonly string[] {
  const incidents = owners.flatMap(({ faults, colleagues = [] }) => [...faults, ...colleagues]);
  return [...new Set(incidents.map(({ id }) => id.replace('fault:', '')))];
}

/** Normalizes a command file to `solution.yaml` format by wrapping each bare command in a step. */
function asScript(value: unknown): unknown {
  if (Array.isArray(value)) return { steps: value.map(asStep) };
  const steps =
    typeof value === 'object' && value !== null ? (value as { steps?: unknown }).steps : undefined;
  return Array.isArray(steps) ? { ...(value as object), steps: steps.map(asStep) } : value;
}

function asStep(step: unknown): unknown {
  const isCommand = typeof step === 'object' && step !== null && 'type' in step && !('do' in step);
  return isCommand ? { do: step } : step;
}
