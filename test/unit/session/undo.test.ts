import { describe, expect, it } from 'vitest';
import type { Command, PortId } from '#domain';
import { ms } from '#kernel';
import { createSession, openSave, type Session } from '#session';
import { createUndoHistory } from '../../../src/app/game/undo-history.ts';
import { getFirstLevel } from '../../levels/support.ts';

const level = getFirstLevel();
const plug = (from: PortId, to: PortId): Command => ({ type: 'connectCable', cableKind: 'power', from, to });
const first = plug('NODE1/psu1', 'PDU-A/out2');
const second = plug('NODE1/psu2', 'UPS-A/out2');
const press: Command = { type: 'pressPowerButton', device: 'NODE1' };

const startSession = (): Session => createSession({ level, seed: 3 });
const undo = (session: Session) => session.takeBack(session.deeds().at(-1)?.seq ?? 0);

describe('undo', () => {
  it('rewinds to just before the command and keeps earlier commands that have the same timestamp', () => {
    const session = startSession();
    session.advanceTo(ms(90_000));
    session.submit(first);
    const before = session.hash();
    session.submit(second);
    session.submit(press);
    session.advanceTo(ms(400_000));
    undo(session);
    expect(session.frame()).toMatchObject({ jump: true, world: { now: 90_000 } });
    undo(session);
    expect(session.hash()).toBe(before);
    expect(session.log().map(({ command }) => command)).toEqual([first]);
  });

  it('continues as if the command had never been issued, and records the undo count in the save and report', () => {
    const [control, session] = [startSession(), startSession()];
    for (const one of [control, session]) one.submit(first);
    session.advanceTo(ms(20_000));
    session.submit(press);
    session.advanceTo(ms(200_000));
    undo(session);
    for (const one of [control, session]) one.advanceTo(ms(300_000));
    expect(session.hash()).toBe(control.hash());
    expect(control.report()).not.toHaveProperty('takenBack');
    const opened = openSave(JSON.stringify(session.save()), () => level);
    expect(opened.ok && opened.value.report().takenBack).toBe(1);
  });

  it('skips rejected commands, even after a reload', () => {
    const session = startSession();
    session.submit(first);
    session.submit({ type: 'pauseNode', node: 'NODE1' });
    const opened = openSave(session.save(), () => level);
    for (const one of [session, opened.ok ? opened.value : null])
      expect(one?.deeds().map(({ command }) => command)).toEqual([first]);
  });

  it('undoes all commands from one user action together', async () => {
    const session = startSession();
    const undoHistory = createUndoHistory(session, []);
    session.submit(press);
    await Promise.resolve();
    session.submit(first);
    session.submit(second);
    await Promise.resolve();
    const later = createUndoHistory(session, undoHistory.groupedCommandSeqs());
    expect(later.lastAction()?.command).toEqual(first);
    later.undo();
    expect(session.log().map(({ command }) => command)).toEqual([press]);
  });
});
