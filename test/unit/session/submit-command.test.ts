import { describe, expect, it, test } from 'vitest';
import { describeReason, describeSaveFileError } from '#content';
import { translateEnglish } from '#courseware/translate';
import { type Command, executeCommand, type World } from '#domain';
import { type Actor, minutes, ms } from '#kernel';
import { createSession, openSave, type SaveFile, type Session } from '#session';
import { loadLevel } from '../../../src/courseware/load-level.ts';
import { computeSaveChecksum } from '../../../src/session/save-file.ts';
import { advanceWorld } from '../../../src/session/timeline.ts';

/** This level starts with two virtual servers online. */
const loaded = loadLevel('17-two-at-work');
if (!loaded.ok) throw new Error('the level cannot be loaded');
const level = loaded.value;
const startSession = (): Session => createSession({ level, seed: 1 });

const fault: Command = { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } };
const privilegedCommands: readonly Command[] = [
  fault,
  { ...fault, type: 'healFault' },
  { type: 'scriptResource', resource: 'EVS1 IP Address', behaviour: { onlineAfterMs: 1000 } },
];

describe('command authorization', () => {
  it.each(privilegedCommands)(
    'rejects $type from a trainee with an explanation and does not log it',
    (command) => {
      const session = startSession();
      const before = session.hash();
      const result = session.submit(command);
      expect(result).toMatchObject({ ok: false, reason: 'command.notAllowed' });
      if (!result.ok)
        expect(describeReason(result, translateEnglish)).toBe(
          `The "trainee:1" role is not allowed to run the "${command.type}" command.`,
        );
      expect(session.submit(command, 'tutorial')).toMatchObject({ ok: false, reason: 'command.notAllowed' });
      expect([session.log().length, session.hash()]).toEqual([0, before]);
    },
  );

  it.each(['instructor', 'script'] as const)(
    'accepts a fault from the %s, and the resulting save can be opened',
    (actor) => {
      const session = startSession();
      expect(session.submit(fault, actor)).toMatchObject({ ok: true });
      session.advanceTo(minutes(2));
      const opened = openSave(JSON.stringify(session.save()), () => level);
      expect(opened.ok && opened.value.hash()).toBe(session.hash());
    },
  );

  it('rejects an actor that would be invalid in a save', () => {
    const session = startSession();
    const command: Command = { type: 'pauseNode', node: 'NODE1' };
    for (const actor of ['', 'trainee:', 'teacher', null])
      expect(session.submit(command, actor as Actor)).toMatchObject({ reason: 'command.notAllowed' });
    expect(session.submit(command, 'trainee:2')).toMatchObject({ ok: true });
  });

  it('rejects a save in which a trainee issued an instructor-only command, and identifies the entry', () => {
    const session = startSession();
    session.submit({ type: 'pauseNode', node: 'NODE2' });
    session.submit(fault, 'instructor');
    const { seal: _seal, ...content } = JSON.parse(JSON.stringify(session.save())) as SaveFile;
    const log = content.log.map((entry) => ({ ...entry, actor: 'trainee:1' as const }));
    const forged = { ...content, log, seal: computeSaveChecksum({ ...content, log }) };
    const opened = openSave(forged, () => level);
    expect(!opened.ok && opened.error).toMatchObject({ code: 'actor', path: 'log[1].actor' });
    if (!opened.ok)
      expect(describeSaveFileError(opened.error, translateEnglish)).toContain('trainee:1, injectFault');
  });
});

describe('command validation', () => {
  it.each([
    [null, 'type: a command must have a type'],
    [undefined, 'type: a command must have a type'],
    ['pauseNode', 'type: a command must have a type'],
    [[], 'type: a command must have a type'],
    [{ type: { toString: 1 } }, 'type: the command type must be a string'],
    [{ type: '__proto__' }, 'type: unknown command __proto__'],
    [{ type: 'x'.repeat(1_000_000) }, `type: unknown command ${'x'.repeat(80)}`],
    [{ type: 'pauseNode' }, 'node: '],
    [{ type: 'pauseNode', node: 7 }, 'node: '],
    [{ type: 'pauseNode', node: 'NODE1', now: true }, 'now: unknown key now'],
  ])('rejects %j without throwing and identifies the invalid field', (given, problem) => {
    const session = startSession();
    const result = session.submit(given as unknown as Command);
    expect(result).toMatchObject({ ok: false, reason: 'command.malformed' });
    if (!result.ok) expect(describeReason(result, translateEnglish)).toContain(`not valid: ${problem}`);
    expect(session.log()).toEqual([]);
  });

  it('logs a copy of the command, so later changes to the object have no effect', () => {
    const session = startSession();
    const command = { type: 'pauseNode', node: 'NODE1' };
    session.submit(command as Command);
    command.node = 'NODE2';
    expect(session.log()[0]?.command).toEqual({ type: 'pauseNode', node: 'NODE1' });
  });
});

describe('after the run ends', () => {
  it('commands are rejected without changing the log or the hash', () => {
    const session = startSession();
    session.advanceTo(ms(level.setup.deadlineMs));
    const before = session.hash();
    for (const actor of ['trainee:1', 'instructor', 'script'] as const)
      expect(session.submit({ type: 'pauseNode', node: 'NODE1' }, actor)).toMatchObject({
        reason: 'run.ended',
      });
    expect([session.log().length, session.hash()]).toEqual([0, before]);
  });
});

describe('downtime from an injected fault', () => {
  /** Returns the world ten minutes after the node that hosts EVS1 loses power. */
  const worldAfterFault = (actor: Actor): World => {
    const { world } = startSession().frame();
    const given = executeCommand(world, { seq: 1, at: world.now, actor, command: fault });
    return advanceWorld(given.world, minutes(10));
  };

  test.each(['instructor', 'script'] as const)('is attributed to the fault if the %s injects it', (actor) => {
    const world = worldAfterFault(actor);
    const losses = world.ledger.entries.filter(({ evs }) => evs === 'evs:EVS1');
    expect(losses.map(({ kind }) => kind).slice(0, 2)).toEqual(['detection', 'failover']);
    expect(new Set(losses.map(({ cause }) => JSON.stringify(cause)))).toEqual(
      new Set(['{"kind":"fault","fault":"power:1"}']),
    );
    // The debrief uses this event to identify the fault.
    expect(world.events.find(({ type }) => type === 'fault.struck')?.data).toMatchObject({
      fault: 'power:1',
      faultKind: 'power',
      hit: 'NODE1',
    });
  });
});
