import { fullDisclosure, hasVisibleChange } from '#cluster-view';
import type { Command, Verdict, World } from '#domain';
import type { AnswerTrial } from '#exam';
import { minutes } from '#kernel';
import { createStepRunner, type ScenarioLab, type ScenarioStep } from '#scenarios';
import { type ScriptTarget, simulateUntil, worldToScriptTarget } from '#session';

/** A step that ran, with the commands that it submitted. */
export interface RecordedStep {
  readonly step: ScenarioStep;
  /** Whether the step belongs to the question's scenario, to the answer, or to the test of the result. */
  readonly part: 'scenario' | 'answer' | 'test';
  readonly commands: Command[];
}

export interface RecordedFrame {
  readonly world: World;
  /** The step that led to this frame, or null for the initial state. */
  readonly during: RecordedStep | null;
}

export interface Recording {
  readonly frames: readonly RecordedFrame[];
  readonly hasSucceeded: boolean;
  /** The rejection that ended the trial, if there was one. */
  readonly rejection: (Extract<Verdict, { ok: false }> & { readonly command: Command }) | null;
  /** The last command that was accepted, whose effect the display may not show. */
  readonly lastAction: Command | null;
}

/** A check can end on the first change of state, so the recording continues to show the consequences. */
const AFTERMATH_MS = minutes(2);
/** Limits the frames of one step, such as a long wait during which a resource keeps restarting. */
const MAX_FRAMES_PER_STEP = 60;

/** Runs a question's steps and a trial in a copy of the lab, and records every visible change. */
export function recordTrial(lab: ScenarioLab, scenario: readonly unknown[], trial: AnswerTrial): Recording {
  const target = worldToScriptTarget(lab.stage.world());
  const frames: RecordedFrame[] = [{ world: target.world(), during: null }];
  let during: RecordedStep | null = null;
  let rejection: Recording['rejection'] = null;
  let lastAction: Command | null = null;
  let limit = 0;
  const capture = (isForced = false) => {
    const [world, last] = [target.world(), frames.at(-1)];
    const isNew = () => last === undefined || hasVisibleChange(last.world, world, fullDisclosure);
    if (isForced ? world !== last?.world : frames.length < limit && isNew()) frames.push({ world, during });
  };
  const stage: ScriptTarget = {
    ...target,
    submit(command) {
      const verdict = target.submit(command);
      during?.commands.push(command);
      if (verdict.ok) lastAction = command;
      else rejection = { ...verdict, command };
      return verdict;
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
      [during, rejection, limit] = [{ step, part, commands: [] }, null, frames.length + MAX_FRAMES_PER_STEP];
      const failure = runStep(step);
      capture(true);
      return failure === null;
    });
  const hasSucceeded = run(scenario, 'scenario') && run(trial.actions, 'answer') && run(trial.checks, 'test');
  const ending = { hasSucceeded, lastAction, rejection: hasSucceeded ? null : rejection };
  [during, limit] = [{ step: {}, part: 'test', commands: [] }, frames.length + MAX_FRAMES_PER_STEP];
  simulateUntil(stage, target.world().now + AFTERMATH_MS, () => false);
  // The outcome replaces the last frame's caption, so that frame must not be the only one of a step.
  frames.push({ world: target.world(), during });
  return { frames, ...ending };
}
