import { describe, expect, it } from 'vitest';
import { findDelegation, listColleagueMistakes } from '#domain/selectors';
import { ms } from '#kernel';
import { createObjectiveTracker, createSession, type Session } from '#session';
import { getLocalizedLevelText } from '../../../src/app/game/level-text.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { playWithColleague } from '../../support/coached-run.ts';

const getWorld = (session: Session) => session.frame().world;
const getView = (session: Session) => createObjectiveTracker(session).current();
const wait = (session: Session, delayMs: number) => session.advanceTo(ms(getWorld(session).now + delayMs));

const start = (id: string, seed: number) => createSession({ level: getBuiltInLevel(id), seed });

function playUntil(id: string, seed: number, state: string): Session {
  const session = start(id, seed);
  return playWithColleague(session, () => getView(session)?.colleague?.state === state);
}

const levelIds = listBuiltInLevelIds().filter((id) => getBuiltInLevel(id).setup.delegations !== undefined);

describe.each(levelIds)('the colleague in %s', (id) => {
  it('makes each mistake on some seed, and correcting it earns gold', () => {
    const open = new Set(
      getBuiltInLevel(id).setup.delegations?.flatMap(({ scripts }) =>
        scripts.flatMap(({ mistake }) => mistake?.id ?? []),
      ),
    );
    for (let seed = 1; open.size > 0 && seed <= 20; seed++) {
      const session = playWithColleague(start(id, seed));
      expect(session.report(), `seed ${seed}`).toMatchObject({ outcome: 'won', medal: 'gold' });
      for (const { mistake } of listColleagueMistakes(getWorld(session))) open.delete(mistake);
    }
    expect([...open]).toEqual([]);
  });

  it('hides the checklist, replaces the hints, and fails a run that trusts the work', () => {
    const session = playUntil(id, 1, 'flawed');
    const [found] = listColleagueMistakes(getWorld(session));
    const { objective = '', mistake = '' } = found ?? {};
    const text = getLocalizedLevelText(session.level, 'en', getWorld(session))?.objectives[objective];
    expect(getView(session)).toMatchObject({ id: objective, steps: [], progress: { parts: [] } });
    expect(text?.hints[1]).toBe(text?.colleague?.mistakes[mistake]?.summary ?? 'a summary');
    wait(session, session.level.setup.deadlineMs + 3_600_000);
    expect(session.report().outcome).toBe('lost');
  });
});

describe('a colleague', () => {
  const ask = { type: 'askColleague', objective: 'second-node' } as const;

  it('can be asked only while the objective is open, and only once', () => {
    expect(start('51-cable-the-cluster', 1).query(ask)).toMatchObject({ reason: 'colleague.notOffered' });
    const session = playUntil('51-cable-the-cluster', 1, 'offered');
    expect(session.submit(ask).ok).toBe(true);
    expect(session.submit(ask)).toMatchObject({ reason: 'colleague.notOffered' });
  });

  it('does not offer to format the shared disks while both servers are running', () => {
    const session = start('53-create-the-cluster', 1);
    expect(session.query({ type: 'askColleague', objective: 'first-node' }).ok).toBe(false);
  });

  it('uses another port on the same controller if the planned one is taken', () => {
    const session = start('51-cable-the-cluster', 1);
    session.submit({ type: 'connectCable', cableKind: 'fc', from: 'NODE1/hba1', to: 'ARRAY1/a1' });
    playWithColleague(session, () => getView(session)?.colleague?.state === 'flawed');
    expect(Object.values(getWorld(session).entities.cable)).toContainEqual(
      expect.objectContaining({ from: 'NODE2/hba1', to: 'ARRAY1/a0' }),
    );
  });

  it('is not blamed if the trainee has done part of the work', () => {
    const session = playUntil('51-cable-the-cluster', 1, 'offered');
    session.submit({ type: 'connectCable', cableKind: 'power', from: 'NODE2/psu1', to: 'UPS-A/out6' });
    expect(playWithColleague(session).report().medal).toBe('gold');
    expect(listColleagueMistakes(getWorld(session))).toEqual([]);
    expect(getWorld(session).events).toContainEqual(expect.objectContaining({ type: 'colleague.skipped' }));
  });

  it('has hints for the mistake that start at the clue, whatever was revealed before', () => {
    const session = playUntil('51-cable-the-cluster', 1, 'flawed');
    const tracker = createObjectiveTracker(session, { 'second-node': 3 });
    expect(tracker.current()?.hintsShown).toBe(0);
    tracker.revealHint('second-node');
    expect(tracker.current()?.hintsShown).toBe(1);
  });

  it('does not shut down a server that the trainee has started', () => {
    const session = playUntil('52-prepare-the-nodes', 1, 'offered');
    session.submit({ type: 'askColleague', objective: 'account' });
    session.submit({ type: 'pressPowerButton', device: 'NODE2' });
    wait(session, 120_000);
    session.submit(ask);
    wait(session, 60_000);
    expect(findDelegation(getWorld(session), 'second-node')?.state).toBe('flawed');
  });
});
