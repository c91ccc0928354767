import type { Command } from '#domain';
import type { Result } from '#kernel';
import { worldToScriptTarget } from '#session';
import { buildInitialLab, type ScenarioLab } from './build-initial-state.ts';
import { createStepRunner } from './run-scenario.ts';
import type { InitialState, ScenarioStep } from './scenario-schema.ts';
import { stepToCommands } from './step-commands.ts';

/** A simulator state that the user can explore, described in test scenario syntax. */
export interface LabDefinition {
  readonly given: InitialState;
  /** The steps that follow the initial state, in order. */
  readonly steps: readonly ScenarioStep[];
  /** Optional action sequences, by name. */
  readonly deeds: Readonly<Record<string, readonly ScenarioStep[]>>;
  /** The verification steps. The lab also includes any hardware that they need. */
  readonly checks: readonly ScenarioStep[];
}

/** Builds a definition's initial state, with the hardware that its steps need, but does not run them. */
export function buildLabFromDefinition({
  given,
  steps,
  deeds,
  checks,
}: LabDefinition): Result<ScenarioLab, string> {
  return buildInitialLab({ given, steps: [...steps, ...Object.values(deeds).flat(), ...checks] });
}

/** Returns the commands that each step would submit. Runs the steps on a copy, leaving the lab unchanged. */
export function previewStepCommands(
  lab: ScenarioLab,
  steps: readonly ScenarioStep[],
): readonly (readonly Command[])[] {
  const copy = { ...lab, stage: worldToScriptTarget(lab.stage.world()) };
  const runStep = createStepRunner(copy);
  return steps.map((step) => {
    const commands = stepToCommands(step, copy.stage.world(), lab.plan);
    runStep(step);
    return commands;
  });
}
