import { type Command, type CommandType, commandSpecs, parseCommand } from '#domain';
import { findClosestMatch } from '#kernel';
import type { CompiledScriptStep, FaultyRun, ScriptVariation } from './compiled-level.ts';
import { findSpelledValue, parseWithCorrections, valueAt } from './correct-values.ts';
import type { LevelErrorCollector, LevelValuePath } from './level-error.ts';
import type { FaultyRunsFile, ScriptFile, SolutionFile } from './script-schema.ts';
import { durationToMs } from './units.ts';

type Steps = ScriptFile['steps'];

/** Compiles YAML steps to scripted commands, checking each command against the registry. */
export function compileSteps(
  steps: Steps,
  base: LevelValuePath,
  errors: LevelErrorCollector,
): readonly CompiledScriptStep[] {
  const compiled: CompiledScriptStep[] = [];
  for (const [index, step] of steps.entries()) {
    const command = parseCommandOrReport(step.do, [...base, index, 'do'], errors);
    if (command === null) continue;
    compiled.push({
      name: step.name ?? '',
      ...(step.for === undefined ? {} : { for: step.for }),
      waitMs: durationToMs(step.wait ?? '0s'),
      patienceMs: durationToMs(step.patience ?? '0s'),
      untilObjective: step.untilObjective ?? null,
      ...(step.untilFault === undefined ? {} : { untilFault: step.untilFault }),
      command,
    });
  }
  return compiled;
}

/** Recognizes a bare word, such as `failback: immediate`, in a field that needs `{ kind: immediate }`. */
function suggestKind(command: unknown, field: string): string | null {
  const kind = valueAt(command, [field]);
  if (typeof kind !== 'string' || field === 'type') return null;
  const retried = parseCommand({ ...(command as object), [field]: { kind } });
  const isKnown = retried.ok || ![field, `${field}.kind`].includes(retried.error.path);
  return isKnown ? `${field} needs a mapping. Write "${field}: { kind: ${kind} }".` : null;
}

/** Corrects the values in a command that can mean only one thing, as `parseWithSchema` does. */
function correctCommand(written: unknown): unknown {
  const { type: name, ...fields } = Object(written) as Record<string, unknown>;
  const type = findSpelledValue(String(name), Object.keys(commandSpecs) as CommandType[]);
  if (type === undefined) return written;
  return { type, ...(parseWithCorrections(commandSpecs[type].schema(), fields).value as object) };
}

/** Parses a command. If it is invalid, reports the error and returns null. */
export function parseCommandOrReport(
  written: unknown,
  base: LevelValuePath,
  errors: LevelErrorCollector,
): Command | null {
  const asWritten = parseCommand(written);
  if (asWritten.ok) return asWritten.value;
  const value = correctCommand(written);
  const parsed = parseCommand(value);
  if (parsed.ok) return parsed.value;
  const { path, message, expected } = parsed.error;
  const steps = path === '' ? [] : path.split('.');
  const withSuggestion =
    suggestKind(value, path) ?? (expected === '' ? message : `${message} (expected: ${expected})`);
  errors.add([...base, ...steps], 'value.command', { message: withSuggestion, expected });
  return null;
}

/** Builds a script by modifying the reference solution. */
export function compileScriptVariation(
  entry: NonNullable<SolutionFile['alternatives']>[number],
  solution: readonly CompiledScriptStep[],
  base: LevelValuePath,
  errors: LevelErrorCollector,
): ScriptVariation {
  const names = [...new Set(solution.map((step) => step.name).filter((name) => name !== ''))];
  for (const [place, name] of entry.leaveOut.entries())
    reportIfUnknownName(name, names, 'step', [...base, 'leaveOut', place], errors);
  const inserted = entry.insert.map((insert, place) => {
    const path = [...base, 'insert', place];
    reportIfUnknownName(insert.after, ['start', ...names], 'step', [...path, 'after'], errors);
    return { after: insert.after, steps: compileSteps(insert.steps, [...path, 'steps'], errors) };
  });
  return {
    id: entry.id,
    ...(entry.for === undefined ? {} : { for: entry.for }),
    ...(entry.record === undefined ? {} : { isRecord: entry.record }),
    script: applyScriptEdits(solution, entry.leaveOut, inserted),
  };
}

/** Builds the script and the expected result of each faulty run. */
export function compileFaultyRuns(
  file: FaultyRunsFile,
  solution: readonly CompiledScriptStep[],
  objectives: readonly string[],
  errors: LevelErrorCollector,
): readonly FaultyRun[] {
  return file.blunders.map((faultyRun, index) => {
    const base: LevelValuePath = ['blunders', 'blunders', index];
    const variation = compileScriptVariation(faultyRun, solution, base, errors);
    const { outcome, medal, loss, refused, unmet } = faultyRun.expect;
    for (const [place, id] of unmet.entries())
      reportIfUnknownName(id, objectives, 'objective', [...base, 'expect', 'unmet', place], errors);
    return {
      ...variation,
      expect: { outcome, medal: medal ?? null, loss: loss ?? null, refused: refused ?? null, unmet },
    };
  });
}

/** Reports an error if `name` is not in `names`. */
export function reportIfUnknownName(
  name: string,
  names: readonly string[],
  what: string,
  path: LevelValuePath,
  errors: LevelErrorCollector,
): void {
  if (names.includes(name)) return;
  const meant = findClosestMatch(name, names);
  if (meant === null) errors.add(path, 'name.unknown', { name, what, known: names.join(', ') });
  else errors.add(path, 'name.unknownMeant', { name, what, meant });
}

/** Removes and inserts solution steps. If several steps share a name, insertions follow the last one. */
function applyScriptEdits(
  solution: readonly CompiledScriptStep[],
  leaveOut: readonly string[],
  inserts: readonly { readonly after: string; readonly steps: readonly CompiledScriptStep[] }[],
): readonly CompiledScriptStep[] {
  const script = inserts.filter((insert) => insert.after === 'start').flatMap((insert) => insert.steps);
  for (const [index, step] of solution.entries()) {
    if (!leaveOut.includes(step.name)) script.push(step);
    const isLast = step.name !== '' && !solution.slice(index + 1).some((later) => later.name === step.name);
    if (isLast) {
      script.push(
        ...inserts.filter((insert) => insert.after === step.name).flatMap((insert) => insert.steps),
      );
    }
  }
  return script;
}
