import { beforeEach, describe, expect, it } from 'vitest';
import type { World } from '#domain';
import { minutes } from '#kernel';
import { createClusterRun } from '../../../support/build-cluster.ts';
import type { EngineHarness } from '../../../support/engine-harness.ts';

let run: EngineHarness;

beforeEach(() => {
  run = createClusterRun();
});

const account = (world: World) => world.entities.account['acct:clussvc'];
const stale = (world: World) => Object.values(world.entities.node).map((node) => node.servicePasswordStale);
const serviceState = (world: World) => world.charts['clussvc:node:NODE2']?.value;
const restart = () => {
  run.do({ type: 'stopClusterService', node: 'NODE2' });
  run.wait(minutes(1));
  run.do({ type: 'startClusterService', node: 'NODE2' });
  run.wait(minutes(5));
};

describe('the Cluster service account in Active Directory', () => {
  it('cannot start the service until "User must change password" is cleared (L-47)', () => {
    run.do({ type: 'setUserProperties', name: 'CLUSSVC', mustChangePassword: true });
    expect(account(run.world)).toMatchObject({ mustChangePassword: true, name: 'clussvc' });
    restart();
    expect(serviceState(run.world)).not.toBe('up');
    expect(run.world.events.filter(({ type }) => type === 'service.logonFailed')).not.toEqual([]);
    run.do({ type: 'setUserProperties', name: 'clussvc', mustChangePassword: false });
    run.do({ type: 'startClusterService', node: 'NODE2' });
    run.wait(minutes(5));
    expect(serviceState(run.world)).toBe('up');
  });

  it('keeps running services up after a password reset, but cannot start them until the nodes are updated (F-25)', () => {
    const oldPassword = account(run.world)?.password ?? '';
    run.do({ type: 'resetPassword', name: 'clussvc', password: oldPassword, mustChangePassword: false });
    expect(stale(run.world)).toEqual([false, false]);
    const password = 'An0ther!pass';
    run.do({ type: 'resetPassword', name: 'clussvc', password, mustChangePassword: false });
    expect(stale(run.world)).toEqual([true, true]);
    run.wait(minutes(5));
    expect(serviceState(run.world)).toBe('up');
    restart();
    expect(serviceState(run.world)).not.toBe('up');
    run.do({ type: 'changeServicePassword', password: 'Th1rd!pass', oldPassword: password });
    run.do({ type: 'startClusterService', node: 'NODE2' });
    run.wait(minutes(5));
    expect(serviceState(run.world)).toBe('up');
  });

  it("invalidates the nodes' stored credentials when it is deleted", () => {
    run.do({ type: 'deleteUser', name: 'clussvc' });
    expect(account(run.world)).toBeUndefined();
    expect(stale(run.world)).toEqual([true, true]);
    expect(run.try({ type: 'deleteUser', name: 'clussvc' })).toMatchObject({ reason: 'account.unknown' });
  });

  it('works again after it is restored, enabled and given its old password (O-122)', () => {
    const password = account(run.world)?.password ?? '';
    run.do({ type: 'deleteUser', name: 'clussvc' });
    run.do({ type: 'restoreUser', name: 'clussvc' });
    expect(account(run.world)).toMatchObject({ disabled: true, password: '' });
    expect(stale(run.world)).toEqual([true, true]);
    run.do({ type: 'resetPassword', name: 'clussvc', password, mustChangePassword: false });
    expect(stale(run.world)).toEqual([false, false]);
    expect(run.try({ type: 'restoreUser', name: 'clussvc' })).toMatchObject({ reason: 'account.unknown' });
  });

  it('is unaffected by changes to other accounts', () => {
    run.do({
      type: 'createUser',
      name: 'ada',
      displayName: 'Ada King',
      password: 'Heart-8eat',
      passwordNeverExpires: false,
      mustChangePassword: true,
    });
    run.do({ type: 'resetPassword', name: 'ada', password: 'Heart-9eat', mustChangePassword: false });
    run.do({ type: 'deleteUser', name: 'ada' });
    expect(stale(run.world)).toEqual([false, false]);
  });

  it('rejects short passwords, unknown accounts and unknown nodes', () => {
    const reset = (name: string, password: string) =>
      run.try({ type: 'resetPassword', name, password, mustChangePassword: false });
    expect(reset('clussvc', 'short')).toMatchObject({ reason: 'password.tooShort' });
    expect(reset('nobody', 'long-enough')).toMatchObject({ reason: 'account.unknown' });
    expect(run.try({ type: 'setUserProperties', name: 'nobody' })).toMatchObject({
      reason: 'account.unknown',
    });
    expect(run.try({ type: 'addNode', node: 'NODE9', password: '' })).toMatchObject({
      reason: 'node.unknown',
    });
  });
});
