import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describeReason } from '#content';
import { createEnglishFormatter, readYamlFile, type UsageError } from '#courseware';
import { translateEnglish } from '#courseware/translate';
import { collectionLimits, isYamlName } from '#files';
import { err, ok, type Result } from '#kernel';
import type { LevelError } from '#levels';
import {
  formatTimeSpan,
  parseScenarios,
  runScenario,
  type ScenarioResult,
  type StepFailure,
  type TestScenario,
} from '#scenarios';
import { exitCodes, type JsonOption, type Output, reportLevelErrors, reportUsageError } from './output.ts';

export interface ScenarioOptions extends JsonOption {
  readonly only?: string;
  readonly objective?: string;
  readonly trace?: boolean;
}

/**
 * Runs `sim scenario` on YAML files or folders. Returns 0 if all test scenarios pass, 1 if any fails, or 2 if
 * a file is invalid.
 */
export function runScenarioCommand(
  paths: readonly string[],
  options: ScenarioOptions,
  output: Output,
): number {
  const files = listScenarioFiles(paths);
  if (!files.ok) return reportUsageError(output, files.error);
  const cases: TestScenario[] = [];
  const errors: LevelError[] = [];
  for (const file of files.value) {
    const read = readScenarios(file);
    if (read.ok) cases.push(...read.value);
    else errors.push(...read.error);
  }
  if (errors.length > 0) return reportLevelErrors(output, errors);
  const { only, objective } = options;
  const matching = cases.filter(
    ({ certification }) => objective === undefined || certification?.includes(objective),
  );
  if (matching.length === 0) {
    const named = new Set(cases.flatMap(({ certification = [] }) => certification));
    return reportUsageError(output, {
      message: `No scenario covers the exam objective ${JSON.stringify(objective)}.`,
      remedy: `Available objectives: ${[...named].join(', ') || 'none'}.`,
    });
  }
  const chosen = only === undefined ? matching : matching.filter(({ id }) => id === only);
  if (chosen.length === 0) {
    return reportUsageError(output, {
      message: `The scenario ${JSON.stringify(only)} was not found.`,
      remedy: `Available scenarios: ${matching.map(({ id }) => id).join(', ')}.`,
    });
  }
  return report(
    chosen.map((scenario) => runScenario(scenario, undefined, createEnglishFormatter)),
    options,
    output,
  );
}

function listScenarioFiles(paths: readonly string[]): Result<readonly string[], UsageError> {
  const files: string[] = [];
  for (const path of paths) {
    if (!existsSync(path)) {
      return err({
        message: `The file or folder ${JSON.stringify(path)} was not found.`,
        remedy: 'Specify a YAML scenario file or a folder that contains scenario files.',
      });
    }
    if (statSync(path).isFile()) files.push(path);
    else
      files.push(
        ...readdirSync(path, { recursive: true, encoding: 'utf8' })
          .filter((name) => isYamlName(basename(name)))
          .sort()
          .map((name) => join(path, name)),
      );
  }
  if (files.length > 0) return ok(files);
  return err({
    message: 'No scenario files were found.',
    remedy: 'Specify a YAML scenario file or a folder that contains scenario files.',
  });
}

/** Reads the scenarios in a YAML file, or returns all of the file's errors. */
export function readScenarios(path: string): Result<readonly TestScenario[], readonly LevelError[]> {
  const file = readYamlFile(path, 'names', collectionLimits);
  if (file.problems.length > 0) return err(file.problems);
  return parseScenarios(file.value, ([, ...steps]) => file.locate(steps));
}

function report(
  results: readonly ScenarioResult[],
  { json, trace = false }: ScenarioOptions,
  output: Output,
): number {
  const allPassed = results.every(({ failure }) => failure === null);
  if (json) output.line(JSON.stringify(results.map((result) => toJson(result, trace))));
  else for (const result of results) printResult(result, trace, output);
  return allPassed ? exitCodes.ok : exitCodes.notWon;
}

function toJson({ trace, commandLines, ...result }: ScenarioResult, withTrace: boolean): unknown {
  return { ...result, ok: result.failure === null, ...(withTrace ? { trace, commandLines } : {}) };
}

function printResult(result: ScenarioResult, withTrace: boolean, output: Output): void {
  const { id, failure } = result;
  output.line(failure === null ? `ok ${id}` : `FAILED ${id}`);
  if (withTrace) for (const line of traceLines(result)) output.line(`  ${line}`.trimEnd());
  if (failure !== null) for (const line of failureLines(failure, result)) output.line(`  ${line}`);
}

/** Merges the events and the command lines by time. A command line precedes the events of the same moment. */
function traceLines({ trace, commandLines }: ScenarioResult): readonly string[] {
  const typed = commandLines.map(({ atMs, node, prompt, line, output, exitCode }) => ({
    atMs,
    lines: [
      `${formatTimeSpan(atMs).padStart(9)} ${node} ${prompt}${line} (exit code ${exitCode})`,
      ...output.map((text) => `${' '.repeat(10)}| ${text}`),
    ],
  }));
  return [...typed, ...trace.map((event) => ({ atMs: event.atMs, lines: [eventText(event)] }))]
    .toSorted((one, other) => one.atMs - other.atMs)
    .flatMap(({ lines }) => lines);
}

function failureLines(failure: StepFailure, { commandLines }: ScenarioResult): readonly string[] {
  const { step, wanted, was, because, atMs, events } = failure;
  const isRunStep = step > 0 && typeof wanted === 'object' && wanted !== null && 'run' in wanted;
  const printed = isRunStep ? (commandLines.at(-1)?.output.filter((text) => text.trim() !== '') ?? []) : [];
  const where = step === 0 ? 'given' : `step ${step}`;
  return [
    `${where} at ${formatTimeSpan(atMs)}: ${JSON.stringify(wanted)}`,
    `actual: ${was}`,
    ...(because === undefined ? [] : [`reason: ${describeReason(because, translateEnglish)}`]),
    ...printed.map((text) => `output: ${text}`),
    ...(events.length === 0 ? [] : ['recent events:', ...events.map((event) => `  ${eventText(event)}`)]),
  ];
}

function eventText({ atMs, type, data }: StepFailure['events'][number]): string {
  const fields = Object.entries(data).map(([key, value]) => `${key}=${value}`);
  return `${formatTimeSpan(atMs).padStart(9)} ${type} ${fields.join(' ')}`;
}
