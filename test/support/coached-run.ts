import { ms } from '#kernel';
import { createObjectiveTracker, type Session } from '#session';
import { getNextSolutionStep } from '../../src/app/play/coach/next-step.ts';

/** Follows the coach and accepts every colleague's offer, until the run ends or `shouldStop` is true. */
export function playWithColleague(session: Session, shouldStop = () => false): Session {
  while (session.frame().world.goal.outcome === 'running' && !shouldStop()) {
    const view = createObjectiveTracker(session).current();
    const step = getNextSolutionStep(session);
    if (view?.colleague?.state === 'offered') session.submit({ type: 'askColleague', objective: view.id });
    else if (step.kind === 'give') session.submit(step.command);
    else if (step.kind === 'wait') session.advanceTo(ms(session.frame().world.now + 15_000));
    else throw new Error(`The coach is stuck in ${view?.id}.`);
  }
  return session;
}
