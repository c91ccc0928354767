import type { Command } from '#domain';
import { createObjectiveTracker, followHelp, type Session } from '#session';

/** Follows Help and accepts every colleague's offer, until the run ends or `shouldStop` is true. */
export function playWithColleague(session: Session, shouldStop = () => false): Session {
  const tracker = createObjectiveTracker(session);
  const isOffered = () => tracker.current()?.colleague?.state === 'offered';
  for (;;) {
    const { retreats } = followHelp(session, { isEnough: () => shouldStop() || isOffered() });
    const objective = tracker.current()?.id ?? '';
    if (retreats.length > 0) throw new Error(`Help is stuck in ${objective}.`);
    if (shouldStop() || !isOffered()) return session;
    session.submit({ type: 'askColleague', objective });
  }
}

/** Follows Help to the end of a run that needs no undo, and returns its commands other than the closing. */
export function listHelpCommands(session: Session): readonly Command[] {
  const commands: Command[] = [];
  const { retreats } = followHelp(session, {
    onStep: (step) => step.kind === 'act' && step.purpose.kind !== 'close' && commands.push(step.command),
  });
  if (retreats.length > 0) throw new Error(`Help is stuck after ${JSON.stringify(commands.slice(-2))}.`);
  return commands;
}
