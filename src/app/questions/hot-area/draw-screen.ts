import type { ItemScreen } from '#exam';
import type { ConsoleId } from '#levels';
import { type GivenRoom, openRoom, stepsIn } from '#scenarios';
import { type Session, stageOf } from '#session';
import { loadConsoles } from '../../play/load-consoles.ts';
import { trialSession } from '../trial-session.ts';

/** Creates a session in a question's state, with the relevant console open on the server's desktop. */
export async function sessionOfScreen({ node, console, given, steps = [] }: ItemScreen): Promise<Session> {
  const { openOnDesktop } = await loadConsoles();
  // The cast is safe because the setup and steps were validated with the question.
  const room = { given, steps, deeds: {}, checks: [] } as unknown as GivenRoom;
  const built = openRoom(room);
  if (!built.ok) throw new Error(built.error);
  const session = trialSession('screen', built.value, {}, null);
  const take = stepsIn({ ...built.value, stage: stageOf(session) });
  for (const step of room.steps) take(step);
  openOnDesktop(session, node, console as ConsoleId);
  return session;
}
