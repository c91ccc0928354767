import { assert } from 'vitest';
import { translateEnglish } from '#courseware/translate';
import type { Command, CommandResult, World } from '#domain';
import { hours, minutes } from '#kernel';
import {
  type CommandLinePlan,
  finishCommand,
  initialShellState,
  type PipedTextFormatter,
  type PromptOutputItem,
  planCommandLine,
  renderOutput,
  type ShellState,
  toTranslationKey,
} from '#prompt';
import { buildInitialLab } from '../../../src/scenarios/build-initial-state.ts';
import { createClusterRun } from '../../support/build-cluster.ts';
import { EngineHarness } from '../../support/engine-harness.ts';

/** The result of executing a command line. */
export interface CommandLineResult {
  readonly commands: readonly Command[];
  readonly results: readonly CommandResult[];
  readonly exitCode: number;
  /** Everything that was printed, in English. */
  readonly text: string;
  readonly place: ShellState;
}

const PLACEHOLDER = /\{\{(\w+).*?\}\}/g;

function readMessage(key: string): string {
  const message = translateEnglish(key, {});
  if (message === key) throw new Error(`The message ${key} does not exist.`);
  return message;
}

const reader: PipedTextFormatter = {
  text(key, params) {
    for (const [, name = ''] of readMessage(toTranslationKey(key)).matchAll(PLACEHOLDER))
      if (params[name] === undefined) throw new Error(`The message ${key} has no value for ${name}.`);
    return translateEnglish(toTranslationKey(key), params);
  },
  reason: (reason) => readMessage(`reasons:reason.${reason}`).replaceAll(PLACEHOLDER, '…'),
  logLine: ({ id, level, type: typeLine }) => `${id} ${level} ${typeLine}`,
};

/** Renders the output in English. Throws if a message or placeholder value is missing. */
export function renderEnglish(output: readonly PromptOutputItem[]): string {
  return renderOutput(output, reader).join('\n');
}

/** Returns the engine commands for a command line without executing them. */
export function commandsForLine(world: World, line: string, node = 'NODE1'): readonly Command[] {
  return planCommandLine(world, initialShellState(node), line).commands;
}

/** Executes a line at a server's command prompt and advances time if the command waits. */
export function typeLine(
  run: EngineHarness,
  line: string,
  place: ShellState = initialShellState('NODE1'),
  formatter: PipedTextFormatter = reader,
): CommandLineResult {
  let read: CommandLinePlan | null = planCommandLine(run.world, place, line, formatter);
  const results: CommandLineResult[] = [];
  let at = place;
  for (; read !== null; read = read.next(run.world, at)) {
    const result = runPlan(run, read);
    results.push(result);
    at = result.place;
  }
  return {
    commands: results.flatMap(({ commands }) => commands),
    results: results.flatMap(({ results }) => results),
    exitCode: at.errorLevel,
    text: results.flatMap(({ text }) => text || []).join('\n'),
    place: at,
  };
}

function runPlan(run: EngineHarness, read: CommandLinePlan): CommandLineResult {
  const results: CommandResult[] = [];
  for (const command of read.commands) {
    results.push(run.try(command));
    if (results.at(-1)?.ok !== true) break;
  }
  const { waitFor } = read;
  const isWaiting = waitFor !== null && results.every((result) => result.ok);
  if (isWaiting) {
    const knownMs = minutes(waitFor.progress?.(run.world).remainingMinutes ?? 0);
    const until = run.world.now + (waitFor.timeoutMs ?? hours(1) + knownMs);
    const stepMs = Math.max(500, knownMs / 20);
    while (!waitFor.done(run.world) && run.world.now < until)
      run.wait(Math.min(stepMs, until - run.world.now));
  }
  const { output, place } = finishCommand(read, results, run.world);
  const text = renderEnglish([...read.opening, ...output]);
  return { commands: read.commands, results, exitCode: place.errorLevel, text, place };
}

/** Returns a run in which NODE1 and NODE2 are up and NODE1 hosts EVS1. */
export const clusterRun = createClusterRun;

/** Returns a run in which H1 and H2 have converged on 10.1.0.210. */
export function twoHosts(): EngineHarness {
  const lab = buildInitialLab({ given: { nodes: [], nlb: { hosts: ['H1', 'H2'] } }, steps: [] });
  assert(lab.ok);
  const run = new EngineHarness(lab.value.setup, 1);
  run.world = lab.value.stage.world();
  return run;
}
