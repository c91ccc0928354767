import type { LearningModule, ModuleScreen } from 'virtual:learning-path';

/** Whether a screen's question is open, its answer is being simulated, or its result is shown. */
export type ScreenPhase = 'asking' | 'watching' | 'explained';

export interface FigureProps {
  readonly module: LearningModule;
  readonly screen: ModuleScreen;
  readonly phase: ScreenPhase;
  /** Called when the simulation of the answer has ended. */
  readonly onEnd: () => void;
}
