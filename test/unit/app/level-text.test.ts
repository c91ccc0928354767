import { describe, expect, test } from 'vitest';
import { minutes, ms } from '#kernel';
import { createSession } from '#session';
import { levelTextOf } from '../../../src/app/game/level-text.ts';
import { loadLevel } from '../../../src/cli/load-level.ts';

describe('what a level says of a run', () => {
  const level = loadLevel('03-one-road-too-few');
  if (!level.ok) throw new Error('the level cannot be loaded');
  const session = createSession({ level: level.value, seed: 1 });
  const title = (language: string): string | undefined =>
    levelTextOf(level.value, language, session.frame().world)?.objectives.node?.title;

  test('names the node that was hit, not the one that the author expected', () => {
    expect(title('en')).toBe('The node with the mail has failed and the users have mail again');
    session.submit({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    session.submit({ type: 'setNetworkProperties', network: 'Public', role: 'all' });
    session.advanceTo(ms(minutes(160)));
    expect(title('en')).toBe('NODE2 has failed and the users have mail again');
    expect(title('de')).toBe('NODE2 ist ausgefallen, und die Benutzer haben wieder Mail');
    const hints = levelTextOf(level.value, 'en', session.frame().world)?.objectives.node?.hints;
    expect(hints?.[1]).toBe('Watch EVS1 in Cluster Administrator of NODE1.');
  });

  test('leaves it open where no run is', () => {
    expect(levelTextOf(level.value, 'en')?.objectives.node?.title).toMatch(/^The node with the mail/);
  });
});
