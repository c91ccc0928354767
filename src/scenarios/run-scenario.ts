import type { Reason } from '#domain';
import { untranslatedFormatter } from '#prompt';
import { worldToScriptTarget } from '#session';
import { buildInitialLab } from './build-initial-state.ts';
import type { ExpectationCheckResult } from './definitions.ts';
import type { ScenarioLab } from './lab-builder.ts';
import type { ScenarioStep, TestScenario } from './scenario-schema.ts';
import { type FormatterFactory, ScenarioShell, type TracedCommandLine } from './scenario-shell.ts';
import { type ScenarioEvent, StepRunner } from './step-runner.ts';

/** Details of the step at which a scenario failed. */
export interface StepFailure {
  /** The 1-based step number, or 0 if the initial state could not be built. */
  readonly step: number;
  /** The step as written in the file. */
  readonly wanted: unknown;
  /** A description of the actual result. */
  readonly was: string;
  /** The reason that the engine gave, if it rejected a command. */
  readonly because?: Reason;
  /** The time since the start of the scenario. */
  readonly atMs: number;
  /** The last ten events. */
  readonly events: readonly ScenarioEvent[];
}

export interface ScenarioResult {
  readonly id: string;
  readonly cites: readonly string[];
  readonly failure: StepFailure | null;
  /** All events since the start of the scenario. */
  readonly trace: readonly ScenarioEvent[];
  /** The command lines that were run, with their output. */
  readonly commandLines: readonly TracedCommandLine[];
}

const RECENT_EVENT_COUNT = 10;

/** Runs a scenario in a new lab, or in a copy of `built`, and stops at the first step that fails. */
export const runScenario = (
  scenario: TestScenario,
  built = buildInitialLab(scenario),
  createFormatter?: FormatterFactory,
): ScenarioResult => createScenarioRunner(built, [], createFormatter)(scenario);

/** Returns a function that runs scenarios which all begin with the `shared` steps, without repeating those. */
export function createScenarioRunner(
  built: ReturnType<typeof buildInitialLab>,
  shared: readonly ScenarioStep[],
  createFormatter: FormatterFactory = () => untranslatedFormatter,
): (scenario: TestScenario) => ScenarioResult {
  if (!built.ok)
    return ({ id, cites = [], given }) => {
      const failure = {
        step: 0,
        wanted: given,
        was: built.error,
        ...toBecauseField(built.because),
        atMs: 0,
        events: [],
      };
      return { id, cites, failure, trace: [], commandLines: [] };
    };
  const stage = worldToScriptTarget(built.value.stage.world());
  const start = new StepRunner({ ...built.value, stage });
  // Each scenario needs a shell of its own, so sharing ends at the first step that can type a line.
  const count = [...shared, null].findIndex((step) => step === null || usesShell(step));
  if (shared.slice(0, count).some((step) => start.run(step) !== null))
    return createScenarioRunner(built, [], createFormatter);
  return ({ id, cites = [], steps }) => {
    const shell = new ScenarioShell(createFormatter);
    const runner = start.fork(stage.fork(), shell);
    const failure = findFailure(runner, steps, count);
    return { id, cites, failure, trace: runner.trace(), commandLines: shell.trace };
  };
}

const usesShell = ({ run, refused, colleague }: ScenarioStep): boolean =>
  (run ?? refused?.step.run ?? colleague?.step.run) !== undefined;

function findFailure(runner: StepRunner, steps: readonly ScenarioStep[], first: number): StepFailure | null {
  for (const [index, wanted] of [...steps.entries()].slice(first)) {
    const was = runner.run(wanted);
    if (was === null) continue;
    const events = runner.trace().slice(-RECENT_EVENT_COUNT);
    return { step: index + 1, wanted, was, ...toBecauseField(runner.rejection), atMs: runner.atMs, events };
  }
  return null;
}

function toBecauseField(rejection: Reason | undefined): Pick<StepFailure, 'because'> {
  return rejection === undefined ? {} : { because: { reason: rejection.reason, params: rejection.params } };
}

/** Returns a function that runs one step in the lab and returns a failure description, or null on success. */
export function createStepRunner(lab: ScenarioLab): (step: ScenarioStep) => ExpectationCheckResult {
  const runner = new StepRunner(lab);
  return (step) => runner.run(step);
}

/**
 * Runs the steps in the lab, and then types the command lines on a computer, whether or not they succeed.
 * Returns the typed lines with their output.
 */
export function transcribeCommandLines(
  lab: ScenarioLab,
  steps: readonly ScenarioStep[],
  { node, lines }: { readonly node: string; readonly lines: readonly string[] },
  createFormatter: FormatterFactory,
): readonly TracedCommandLine[] {
  const shell = new ScenarioShell(createFormatter);
  const runner = new StepRunner(lab, shell);
  for (const step of steps) runner.run(step);
  for (const line of lines) runner.type(node, line);
  return shell.trace.slice(-lines.length);
}
