import { expect, it } from 'vitest';
import { getChallengeState } from '#domain';
import { createUndoHistory } from '../../../src/app/game/undo-history.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { getCurrentDesign, startWithRecipe } from '../../support/designs/challenges.ts';

it('undoes the last edit of a design, and keeps the tests that followed it', () => {
  const session = startWithRecipe(getBuiltInLevel('55-design-small-office'));
  const history = createUndoHistory(session, []);
  const original = getCurrentDesign(session);
  session.submit({ type: 'testDesign' });
  session.submit({ type: 'returnPart', device: 'NODE2' });
  session.submit({ type: 'testDesign' });
  const { attempts } = getChallengeState(session.frame().world);
  history.undo();
  expect(getCurrentDesign(session)).toEqual(original);
  expect(attempts).toHaveLength(2);
  expect(getChallengeState(session.frame().world).attempts).toEqual(attempts);
});
