import type { Command } from '#domain';
import type { Result } from '#kernel';
import { worldToScriptTarget } from '#session';
import { buildInitialLab } from './build-initial-state.ts';
import type { InitialState } from './given-schema.ts';
import type { ScenarioLab } from './lab-builder.ts';
import { createStepRunner } from './run-scenario.ts';
import type { ScenarioStep } from './scenario-schema.ts';
import { stepToCommands } from './steps.ts';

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

/** A question's simulation as authored. Answer key validation checks its steps against the scenario schema. */
interface AuthoredSimulation {
  readonly given: unknown;
  readonly steps?: readonly unknown[] | undefined;
  readonly goal?: readonly unknown[] | undefined;
  readonly options: readonly {
    readonly id: string;
    readonly do?: readonly unknown[] | undefined;
    readonly holds?: readonly unknown[] | undefined;
  }[];
}

/** Returns the lab in which a question's steps and options can run. */
export function toQuestionSetup({
  given,
  steps = [],
  goal = [],
  options,
}: AuthoredSimulation): LabDefinition {
  const actions = options.flatMap((option) => (option.do === undefined ? [] : [[option.id, option.do]]));
  const checks = [...goal, ...options.flatMap(({ holds = [] }) => holds)];
  return { given, steps, deeds: Object.fromEntries(actions), checks } as LabDefinition;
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
