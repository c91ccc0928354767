import type { LearningModule, ModuleScreen } from 'virtual:learning-path';
import type { World } from '#domain';
import { listTestsForAnswer, type QuestionSimulation } from '#exam';
import { buildLabFromDefinition, type ScenarioStep, toQuestionSetup } from '#scenarios';
import type { Session } from '#session';
import { runDemoSteps } from '../../handbook/demos/handbook-demos.ts';
import { recordPlayback } from '../questions/review/record-playback.ts';
import { createScenarioSession } from '../questions/scenario-session.ts';

export interface ScreenSimulation {
  /** The cluster as the screen describes it. */
  readonly session: Session;
  /** Simulates the question with its correct answer, and returns each state that looks different. */
  readonly playAnswer: () => readonly World[];
}

/** Builds the cluster of an introduction or check screen. Throws if the screen is invalid. */
export function simulateScreen(module: LearningModule, screen: ModuleScreen): ScreenSimulation {
  const { given = module.given, before = [], question } = screen;
  const { steps = [], options = [], goal } = question ?? {};
  const simulation: QuestionSimulation = {
    kind: 'single',
    given,
    steps: [...before, ...steps],
    goal,
    options,
  };
  const built = buildLabFromDefinition(toQuestionSetup(simulation));
  // The cast is safe because answer key validation runs the same steps.
  const failure = built.ok ? runDemoSteps(built.value, before as readonly ScenarioStep[]) : built.error;
  if (!built.ok || failure !== null) throw new Error(`${module.id}/${screen.id}: ${failure}`);
  const key = options.filter(({ right }) => right).map(({ id }) => id);
  return {
    session: createScenarioSession('learning-path', built.value, {}, null),
    playAnswer: () =>
      listTestsForAnswer(simulation, key).flatMap((test) => {
        const { frames } = recordPlayback(built.value, [], { ...test, actions: [...steps, ...test.actions] });
        return frames.map(({ world }) => world);
      }),
  };
}
