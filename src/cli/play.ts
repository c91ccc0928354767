import { describeReason } from '#content';
import { type LoadError, loadLevel } from '#courseware';
import { translateEnglish } from '#courseware/translate';
import { WRAP_UP_MS } from '#domain/selectors';
import { exhaust, ok } from '#kernel';
import type { CompiledLevel, CompiledScriptStep } from '#levels';
import {
  analyzeRunStepwise,
  canPlanHelp,
  createSession,
  followHelp,
  type HelpCounts,
  type RunAnalysis,
  runScript,
  runScriptAsTrainee,
  type ScriptResult,
  type Session,
} from '#session';
import { withProductVersion } from '#version';
import { writeReport } from './cluster-file.ts';
import { readCommandFile } from './command-file.ts';
import { formatFindingLines, reportFindings } from './finding-report.ts';
import { exitCodes, type JsonOption, type Output, reportLevelErrors, reportUsageError } from './output.ts';
import { findBuiltInLevel, openSaveOrReport } from './read-save.ts';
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
  readonly cluster?: string;
  readonly report?: string;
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
    if (session === null) return exitCodes.badInput;
    // A save contains only the variants that its seed selected.
    const template = session.level.drawn === undefined ? null : findBuiltInLevel(session.level.id);
    return playSession(session, template, options, output);
  }
  if (name === undefined || from !== undefined || options.cluster !== undefined)
    return reportUsageError(output, {
      message: 'Specify one level, save file or cluster description.',
      remedy: 'Run "play LEVEL", "play --from SAVE" or "play --cluster FILE".',
    });
  const level = loadLevel(name, seed);
  if (!level.ok) return reportLoadError(output, level.error);
  return playSession(createSession({ level: level.value, seed }), level.value, options, output);
}

/** @param template the level with all of its variants, if it is available */
function playSession(
  start: Session,
  template: CompiledLevel | null,
  options: PlayOptions,
  output: Output,
): number {
  const { until: cutoffMs = Infinity, commands, helpFrom, json, save } = options;
  const script =
    commands === undefined
      ? ok(options.solution ? start.level.reference : [])
      : readCommandFile(commands, start.level, template, output);
  if (!script.ok) return reportLoadError(output, script.error);
  if (helpFrom !== undefined && !canPlanHelp(start))
    return reportUsageError(output, {
      message: 'Help has no next step for this level.',
      remedy: 'Use --help-from with a lab or case whose solution completes it.',
    });
  const writeSave = (session: Session) =>
    save === undefined || writeOutputFile(save, JSON.stringify(withProductVersion(session.save())), output);
  let played: PlayedRun;
  try {
    played =
      helpFrom === undefined
        ? playScript(start, script.value, cutoffMs)
        : playWithHelp(start, script.value, helpFrom, cutoffMs);
  } catch (error) {
    // The session is intact up to the step that failed.
    writeSave(start);
    throw error;
  }
  const { session, refused, help } = played;
  if (!writeSave(session)) return exitCodes.badInput;
  if (options.report !== undefined && !writeReport(options.report, session, output))
    return exitCodes.badInput;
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

const getEndMs = ({ level }: Session): number => level.setup.deadlineMs + WRAP_UP_MS + 1;

function playScript(session: Session, script: readonly CompiledScriptStep[], cutoffMs: number): PlayedRun {
  const run = runScript(session, script, getEndMs(session), cutoffMs);
  return { session, refused: [...run.refused, ...rejectRemainingSteps(session, script, run)] };
}

function playWithHelp(
  start: Session,
  script: readonly CompiledScriptStep[],
  fromMs: number,
  cutoffMs: number,
): PlayedRun {
  const untilMs = Math.min(cutoffMs, getEndMs(start));
  const { refused } = runScriptAsTrainee(start, script, Math.min(fromMs, getEndMs(start)), { cutoffMs });
  const { session, actions, undone, restarts } = followHelp(start, { untilMs });
  return { session, refused, help: { actions, undone, restarts } };
}

/** Reports why a level could not be loaded. */
export function reportLoadError(output: Output, error: LoadError): number {
  return error.kind === 'usage'
    ? reportUsageError(output, error.error)
    : reportLevelErrors(output, error.errors);
}

function toJson({ session, help }: PlayedRun, analysis: RunAnalysis): unknown {
  const { findings, fixes: _fixes, ...estimates } = analysis;
  const report = { ...session.report(), ...estimates };
  const { world } = session.frame();
  return {
    outcome: report.outcome,
    seed: report.seed,
    hash: session.hash(),
    report,
    findings: reportFindings(session, findings),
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
    ...formatFindingLines(reportFindings(session, analysis.findings)),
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
