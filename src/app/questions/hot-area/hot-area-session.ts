import type { HotAreaScreenSpec } from '#exam';
import type { ConsoleId } from '#levels';
import { buildLabFromDefinition, createStepRunner, type LabDefinition } from '#scenarios';
import { type Session, sessionToScriptTarget } from '#session';
import { loadConsoles } from '../../play/load-consoles.ts';
import { createSandboxSession } from '../sandbox-session.ts';

/** Creates a session in a question's state, with the relevant console open on the server's desktop. */
export async function createHotAreaSession({
  node,
  console,
  given,
  steps = [],
}: HotAreaScreenSpec): Promise<Session> {
  const { setInitialConsole } = await loadConsoles();
  // The cast is safe because the setup and steps were validated with the question.
  const room = { given, steps, deeds: {}, checks: [] } as unknown as LabDefinition;
  const built = buildLabFromDefinition(room);
  if (!built.ok) throw new Error(built.error);
  const session = createSandboxSession('screen', built.value, {}, null);
  const runStep = createStepRunner({ ...built.value, stage: sessionToScriptTarget(session) });
  for (const step of room.steps) runStep(step);
  setInitialConsole(session, node, console as ConsoleId);
  return session;
}
