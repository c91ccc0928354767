import type { Design } from '#domain';
import type { CompiledLevel } from '#levels';
import { type DesignEvaluation, evaluateDesignStepwise, type RatedTrial, type TestState } from '#session';

export interface TrialRequest {
  readonly level: CompiledLevel;
  readonly design: Design;
}

/** Each test state precedes its trials, and the result comes last. */
export type DesignMessage =
  | { readonly kind: 'state'; readonly state: TestState }
  | { readonly kind: 'trial'; readonly trial: RatedTrial; readonly total: number }
  | ({ readonly kind: 'result' } & Omit<DesignEvaluation, 'trials'>);

const send = (message: DesignMessage): void => self.postMessage(message);

function testDesign(level: CompiledLevel, design: Design): void {
  const steps = evaluateDesignStepwise(level, design);
  let sentState: TestState | null = null;
  let step = steps.next();
  for (; step.done !== true; step = steps.next()) {
    const { state, trial, of } = step.value;
    if (state !== sentState) send({ kind: 'state', state });
    sentState = state;
    send({ kind: 'trial', trial, total: of });
  }
  send({ kind: 'result', scores: step.value.scores, problems: step.value.problems });
}

self.addEventListener('message', ({ data }: MessageEvent<TrialRequest>) =>
  testDesign(data.level, data.design),
);
