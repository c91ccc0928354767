import { getChallengeState } from '#domain';
import { createSession, type Session } from '#session';

/** Returns a new run of a finished challenge, with the same attempts and the submitted design in the racks. */
export function continueChallenge(finished: Session): Session {
  const { attempts, submitted } = getChallengeState(finished.frame().world);
  const session = createSession({ level: finished.level, seed: finished.seed });
  const tested = attempts.toSorted((a, b) => a.number - b.number).map(({ design }) => design);
  for (const design of submitted === null ? tested : [...tested, submitted]) {
    session.submit({ type: 'loadDesign', design });
    session.submit({ type: 'testDesign' });
  }
  return session;
}
