import { fullDisclosure, hasVisibleChange } from '#cluster-view';
import type { Command, CommandResult, World } from '#domain';
import type { AnswerTest } from '#exam';
import { minutes } from '#kernel';
import { createStepRunner, type ScenarioLab, type ScenarioStep } from '#scenarios';
import { type ScriptTarget, simulateUntil, worldToScriptTarget } from '#session';

/** A step that ran. */
export interface RecordedStep {
  readonly step: ScenarioStep;
  /** Whether the step belongs to the question's scenario, to the answer, or to the test of the result. */
  readonly part: 'scenario' | 'answer' | 'test';
}

export interface RecordedFrame {
  readonly world: World;
  /** The step that led to this frame, or null for the initial state. */
  readonly during: RecordedStep | null;
  /** The commands that were accepted since the previous frame. */
  readonly commands: readonly Command[];
}

export interface Recording {
  readonly frames: readonly RecordedFrame[];
  readonly hasSucceeded: boolean;
  /** The number of the answer test's checks that ran, including one that failed. */
  readonly testStepsRun: number;
  /** The rejection that ended the answer test, if there was one. */
  readonly rejection: (Extract<CommandResult, { ok: false }> & { readonly command: Command }) | null;
}

/** A check can end on the first change of state, so the recording continues to show the consequences. */
export const AFTERMATH_MS = minutes(2);
/** Limits the frames of one step, such as a long wait during which a resource keeps restarting. */
const MAX_FRAMES_PER_STEP = 60;

/** Runs a question's steps and an answer test in a copy of the lab, and records every visible change. */
export function recordPlayback(lab: ScenarioLab, scenario: readonly unknown[], test: AnswerTest): Recording {
  const target = worldToScriptTarget(lab.stage.world());
  const frames: RecordedFrame[] = [{ world: target.world(), during: null, commands: [] }];
  let during: RecordedStep | null = null;
  let rejection: Recording['rejection'] = null;
  const accepted: Command[] = [];
  let limit = 0;
  let testStepsRun = 0;
  const capture = (isForced = false) => {
    const [world, last] = [target.world(), frames.at(-1)];
    const isNew = () => last === undefined || hasVisibleChange(last.world, world, fullDisclosure);
    if (isForced ? world !== last?.world : frames.length < limit && isNew())
      frames.push({ world, during, commands: accepted.splice(0) });
  };
  const stage: ScriptTarget = {
    ...target,
    submit(command) {
      const result = target.submit(command);
      if (result.ok) accepted.push(command);
      else rejection = { ...result, command };
      return result;
    },
    advanceTo(at) {
      target.advanceTo(at);
      capture();
    },
  };
  const runStep = createStepRunner({ ...lab, stage });
  const run = (steps: readonly unknown[], part: RecordedStep['part']) =>
    // The cast is safe because answer key validation runs the same steps.
    (steps as readonly ScenarioStep[]).every((step) => {
      [during, rejection, limit] = [{ step, part }, null, frames.length + MAX_FRAMES_PER_STEP];
      if (part === 'test') testStepsRun += 1;
      const failure = runStep(step);
      capture(true);
      return failure === null;
    });
  const hasSucceeded = run(scenario, 'scenario') && run(test.actions, 'answer') && run(test.checks, 'test');
  const ending = { hasSucceeded, testStepsRun, rejection: hasSucceeded ? null : rejection };
  [during, limit] = [{ step: {}, part: 'test' }, frames.length + MAX_FRAMES_PER_STEP];
  simulateUntil(stage, target.world().now + AFTERMATH_MS, () => false);
  // The outcome replaces the last frame's caption, so that frame must not be the only one of a step.
  frames.push({ world: target.world(), during, commands: [] });
  return { frames, ...ending };
}
