import type { PictureSetup } from '#exam';
import { buildLabFromDefinition, createStepRunner, type LabDefinition } from '#scenarios';
import { type Session, sessionToScriptTarget } from '#session';
import { createScenarioSession } from './scenario-session.ts';

/** Creates a paused session in a question's state, from which a hot area or an exhibit is drawn. */
export function createPictureSession({ given, steps = [] }: PictureSetup): Session {
  // The cast is safe because the setup and steps were validated with the question.
  const lab = { given, steps, deeds: {}, checks: [] } as unknown as LabDefinition;
  const built = buildLabFromDefinition(lab);
  if (!built.ok) throw new Error(built.error);
  const session = createScenarioSession('screen', built.value, {}, null);
  const runStep = createStepRunner({ ...built.value, stage: sessionToScriptTarget(session) });
  for (const step of lab.steps) runStep(step);
  return session;
}
