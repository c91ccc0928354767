import { describe, expect, it } from 'vitest';
import { type Command, designLimits, getChallengeState, listInvariantViolations } from '#domain';
import { findCableAtPort } from '#domain/selectors';
import { createSession, getBill, type Session } from '#session';
import { getBuiltInLevel } from '../../../levels/support.ts';
import { getCurrentDesign, startWithDesign, startWithRecipe } from '../../../support/designs/challenges.ts';

const level = getBuiltInLevel('55-design-small-office');

function submitAll(session: Session, ...commands: readonly Command[]): void {
  for (const command of commands) expect(session.submit(command)).toMatchObject({ ok: true });
}

const listAttemptNumbers = (session: Session) =>
  getChallengeState(session.frame().world).attempts.map(({ number }) => number);

describe('returnPart', () => {
  it('refunds the device, its cards and its licenses, and removes it from the sheet', () => {
    const session = startWithRecipe(level);
    const before = getBill(level, getCurrentDesign(session)).total;
    submitAll(session, { type: 'returnPart', device: 'node1' });
    const design = getCurrentDesign(session);
    expect(before - getBill(level, design).total).toBe(3_000 + 150 + 900 + 2_500 + 4_000);
    expect(JSON.stringify(design)).not.toContain('NODE1');
    expect(design.sheet.virtualServers).toEqual([{ activeNode: 'NODE2', standbyNodes: [] }]);
    expect(listInvariantViolations(session.frame().world)).toEqual([]);
  });

  it("rejects the customer's own devices", () => {
    expect(startWithRecipe(level).query({ type: 'returnPart', device: 'DC1' })).toMatchObject({
      reason: 'device.notFromShelf',
    });
  });
});

describe('copyCabling', () => {
  it('uses the next free port of each device, and skips the crossover cable', () => {
    const session = startWithRecipe(level);
    submitAll(
      session,
      { type: 'placeDevice', model: 'server-2u', name: 'NODE3', rack: 'A', unit: 11 },
      { type: 'copyCabling', from: 'NODE2', to: 'NODE3' },
    );
    const { world } = session.frame();
    const peers = ['nic1', 'nic2', 'hba1', 'psu1'].map((port) => findCableAtPort(world, `NODE3/${port}`)?.to);
    expect(peers).toEqual(['LAN-SW1/4', undefined, 'ARRAY1/b0', 'PDU1/out6']);
    expect(session.query({ type: 'copyCabling', from: 'NODE2', to: 'NODE3' })).toMatchObject({
      reason: 'design.nothingToCopy',
    });
  });
});

describe('loadDesign', () => {
  it('keeps the current design if any part of the new one is rejected', () => {
    const session = startWithRecipe(level);
    const design = getCurrentDesign(session);
    const devices = [...design.devices, { name: 'WEB1', model: 'web-server-1u', rack: 'A', unit: 11 }];
    expect(session.submit({ type: 'loadDesign', design: { ...design, devices } })).toMatchObject({
      reason: 'part.unknown',
    });
    expect(getCurrentDesign(session)).toEqual(design);
  });

  it('gives the same document for any order of parts and cables', () => {
    const design = getCurrentDesign(startWithRecipe(level));
    const cables = design.cables.toReversed().map(({ kind, from, to }) => ({ kind, from: to, to: from }));
    const reordered = { ...design, devices: design.devices.toReversed(), cables };
    expect(getCurrentDesign(startWithDesign(level, reordered))).toEqual(design);
  });

  it('restores a server whose port numbers have a gap', () => {
    const session = createSession({ level, seed: 1 });
    submitAll(
      session,
      { type: 'placeDevice', model: 'server-2u-pci', name: 'NODE1', rack: 'A', unit: 11 },
      { type: 'fitCard', device: 'NODE1', slot: 1, card: 'network' },
      { type: 'fitCard', device: 'NODE1', slot: 2, card: 'network' },
      { type: 'removeCard', device: 'NODE1', slot: 1 },
      { type: 'connectCable', cableKind: 'crossover', from: 'NODE1/nic3', to: 'DC1/nic1' },
    );
    const design = getCurrentDesign(session);
    expect(design.cables).toEqual([{ kind: 'crossover', from: 'DC1/nic1', to: 'NODE1/nic2' }]);
    expect(getCurrentDesign(startWithDesign(level, design))).toEqual(design);
  });
});

describe('attempts', () => {
  const setThreshold = (failoverThreshold: number): Command => ({
    type: 'setDesignSheet',
    sheet: { failoverThreshold },
  });
  const test: Command = { type: 'testDesign' };

  it('keep their number when the same design is tested again', () => {
    const session = startWithRecipe(level);
    submitAll(session, setThreshold(1), test, setThreshold(2), test, setThreshold(1), test);
    expect(listAttemptNumbers(session)).toEqual([2, 1]);
  });

  it('are limited to the best one and the most recent others', () => {
    const session = createSession({ level, seed: 1 });
    submitAll(session, setThreshold(0), test, { type: 'markBestAttempt', attempt: 1 });
    for (let count = 1; count <= designLimits.attempts; count++)
      submitAll(session, setThreshold(count), test);
    expect(listAttemptNumbers(session)).toHaveLength(designLimits.attempts);
    expect(listAttemptNumbers(session).slice(0, 2)).toEqual([1, 3]);
    expect(session.query({ type: 'submitDesign', attempt: 2 })).toMatchObject({
      reason: 'design.attemptUnknown',
    });
  });

  it('can be submitted after further edits, which ends the run', () => {
    const session = startWithRecipe(level);
    const tested = getCurrentDesign(session);
    submitAll(session, test, { type: 'returnPart', device: 'NODE2' }, { type: 'submitDesign', attempt: 1 });
    expect(getChallengeState(session.frame().world).submitted).toEqual(tested);
    expect(session.query(test)).toMatchObject({ reason: 'run.ended' });
  });

  it('are rejected for an oversized design, which stays in the racks', () => {
    const large = getBuiltInLevel('60-design-for-maintenance');
    const session = createSession({ level: large, seed: 1 });
    for (let count = 0; count < designLimits.devices; count++) {
      const place = { rack: count % 2 === 0 ? 'A' : 'B', unit: 2 + Math.floor(count / 2) };
      submitAll(session, { type: 'placeDevice', model: 'hub-8', name: `HUB${count}`, ...place });
    }
    expect(session.submit(test)).toMatchObject({ reason: 'design.tooLarge' });
    expect(getCurrentDesign(session).devices).toHaveLength(designLimits.devices);
  });
});

it('rejects design commands outside a challenge', () => {
  const session = createSession({ level: getBuiltInLevel('51-cable-the-cluster'), seed: 1 });
  expect(session.query({ type: 'submitDesign' })).toMatchObject({ reason: 'design.notAChallenge' });
});
