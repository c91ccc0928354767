import { existsSync, statSync } from 'node:fs';
import { describeReason } from '#content';
import { type LoadError, loadLevel, readYamlFile } from '#courseware';
import { translateEnglish } from '#courseware/translate';
import { WRAP_UP_MS } from '#domain/selectors';
import { err, exhaust, ok, type Result } from '#kernel';
import {
  type CompiledLevel,
  type CompiledScriptStep,
  compileSteps,
  LevelErrorCollector,
  type LevelValuePath,
  parseWithSchema,
  solutionSchema,
} from '#levels';
import {
  analyzeRunStepwise,
  canPlanHelp,
  createSession,
  filterByVariants,
  followHelp,
  type HelpCounts,
  type RunAnalysis,
  runScript,
  runScriptAsTrainee,
  type ScriptResult,
  type Session,
} from '#session';
import { withProductVersion } from '#version';
import { formatFindingLines, reportFindings } from './finding-report.ts';
import { exitCodes, type JsonOption, type Output, reportLevelErrors, reportUsageError } from './output.ts';
import { openSaveOrReport } from './read-save.ts';
import {
  formatCounterfactualLines,
  formatMistakeLines,
  formatNeedlessChangeLines,
  formatResultLines,
  formatTimelineLines,
  formatUnfixedCauseLines,
} from './report-text.ts';
import { writeOutputFile } from './write-output-file.ts';

export interface PlayOptions extends JsonOption {
  readonly solution?: boolean;
  readonly commands?: string;
  readonly from?: string;
  readonly save?: string;
  readonly seed: number;
  /** Simulated time in milliseconds. */
  readonly until?: number;
  /** The simulated time from which the script is ignored and Help is followed, in milliseconds. */
  readonly helpFrom?: number;
}

/**
 * Runs `sim play`, which plays a level with its reference solution, a command file or no input, and prints
 * the report.
 */
export async function runPlayCommand(
  name: string | undefined,
  options: PlayOptions,
  output: Output,
): Promise<number> {
  const { from, seed } = options;
  if (name === undefined && from !== undefined) {
    const session = await openSaveOrReport(from, output);
    return session === null ? exitCodes.badInput : playSession(session, options, output);
  }
  if (name === undefined || from !== undefined)
    return reportUsageError(output, {
      message: 'Specify either a level or a save file.',
      remedy: 'Run "play LEVEL" or "play --from SAVE".',
    });
  const level = loadLevel(name, seed);
  if (!level.ok) return reportLoadError(output, level.error);
  return playSession(createSession({ level: level.value, seed }), options, output);
}

function playSession(start: Session, options: PlayOptions, output: Output): number {
  const { until: untilMs, helpFrom, json, save } = options;
  const script = chooseScript(start.level, options);
  if (!script.ok) return reportLoadError(output, script.error);
  if (helpFrom !== undefined && !canPlanHelp(start))
    return reportUsageError(output, {
      message: 'Help has no next step for this level.',
      remedy: 'Use --help-from with a lab or case whose solution completes it.',
    });
  const limit = Math.min(untilMs ?? Number.MAX_SAFE_INTEGER, start.level.setup.deadlineMs + WRAP_UP_MS + 1);
  const writeSave = (session: Session) =>
    save === undefined || writeOutputFile(save, JSON.stringify(withProductVersion(session.save())), output);
  let played: PlayedRun;
  try {
    played =
      helpFrom === undefined
        ? playScript(start, script.value, limit)
        : playWithHelp(start, script.value, helpFrom, limit);
  } catch (error) {
    // The session is intact up to the step that failed.
    writeSave(start);
    throw error;
  }
  const { session, refused, help } = played;
  if (!writeSave(session)) return exitCodes.badInput;
  const report = session.report();
  if (json) output.line(JSON.stringify(toJson(played, exhaust(analyzeRunStepwise(session)))));
  else {
    printResult(output, session);
    printAnalysis(output, session, exhaust(analyzeRunStepwise(session)));
    printRejections(output, refused);
    if (help)
      output.line(
        `Help            actions: ${help.actions}, undone: ${help.undone}, restarts: ${help.restarts}`,
      );
    output.line(`Hash            ${session.hash()}`);
  }
  return report.outcome === 'won' ? exitCodes.ok : exitCodes.notWon;
}

interface PlayedRun {
  /** A new session if Help has asked for a restart. */
  readonly session: Session;
  readonly refused: ScriptResult['refused'];
  readonly help?: HelpCounts;
}

function playScript(session: Session, script: readonly CompiledScriptStep[], untilMs: number): PlayedRun {
  const run = runScript(session, script, untilMs);
  return { session, refused: [...run.refused, ...rejectRemainingSteps(session, script, run)] };
}

function playWithHelp(
  start: Session,
  script: readonly CompiledScriptStep[],
  fromMs: number,
  untilMs: number,
): PlayedRun {
  const { refused } = runScriptAsTrainee(start, script, Math.min(fromMs, untilMs));
  const { session, actions, undone, restarts } = followHelp(start, { untilMs });
  return { session, refused, help: { actions, undone, restarts } };
}

/** Reports why a level could not be loaded. */
export function reportLoadError(output: Output, error: LoadError): number {
  return error.kind === 'usage'
    ? reportUsageError(output, error.error)
    : reportLevelErrors(output, error.errors);
}

function chooseScript(
  level: CompiledLevel,
  options: PlayOptions,
): Result<readonly CompiledScriptStep[], LoadError> {
  if (options.solution) return ok(level.reference);
  const script = options.commands === undefined ? ok([]) : readScript(options.commands);
  // A step with `for` applies only to its variant. A level without variants ignores the key.
  return script.ok && level.drawn !== undefined ? ok(filterByVariants(level.drawn, script.value)) : script;
}

/** Reads a command file, either in `solution.yaml` format or as a plain list of steps or commands. */
function readScript(path: string): Result<readonly CompiledScriptStep[], LoadError> {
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
  return errors.list.length > 0 ? err({ kind: 'level', errors: errors.list }) : ok(steps);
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

function toJson({ session, help }: PlayedRun, analysis: RunAnalysis): unknown {
  const { wayOut: _wayOut, ...estimates } = analysis;
  const report = { ...session.report(), ...estimates };
  const { world } = session.frame();
  return {
    outcome: report.outcome,
    seed: report.seed,
    hash: session.hash(),
    report,
    findings: reportFindings(session, analysis),
    events: world.events,
    help,
  };
}

/** Returns the rejections for steps that were still pending when the run ended. */
function rejectRemainingSteps(
  session: Session,
  script: readonly CompiledScriptStep[],
  run: ScriptResult,
): ScriptResult['refused'] {
  if (session.frame().world.goal.outcome === 'running') return [];
  return script.slice(run.given).flatMap(({ command }, index) => {
    const result = session.submit(command, 'script');
    return result.ok ? [] : [{ step: run.given + index + 1, command, verdict: result }];
  });
}

/** Prints everything that needs no replays, so that it appears before the analysis starts. */
function printResult(output: Output, session: Session): void {
  const { world } = session.frame();
  const text = session.level.texts['en'];
  const lines = [
    ...formatTimelineLines(world, text),
    '',
    ...formatResultLines(session),
    ...formatUnfixedCauseLines(world, text),
  ];
  for (const line of lines) output.line(line);
}

function printAnalysis(output: Output, session: Session, analysis: RunAnalysis): void {
  const lines = [
    ...formatFindingLines(reportFindings(session, analysis)),
    ...formatMistakeLines(analysis.mistakes),
    ...formatNeedlessChangeLines(analysis.needlessChanges),
    ...formatCounterfactualLines(analysis.spared),
    ...(analysis.isSearchCutShort ? [translateEnglish('debrief:spared.cutShort', {})] : []),
  ];
  for (const line of lines) output.line(line);
}

function printRejections(output: Output, refused: ScriptResult['refused']): void {
  for (const { step, command, verdict } of refused)
    output.line(`Step ${step} (${command.type}) was rejected: ${describeReason(verdict, translateEnglish)}`);
}
