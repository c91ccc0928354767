import { describe, expect, it } from 'vitest';
import { acceptedResult, type Job, rejectedResult, type World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import { ms } from '#kernel';
import {
  buildExchangeSetupCommand,
  defaultExchangeSetupForm,
  getActionLabelKey,
  getCompletionMessageKey,
  getComponentActionLabelKey,
  isInstallAction,
  listSetupActions,
  type SetupAction,
  withComponentSelection,
  withSetupAction,
} from '../../../../src/consoles/exchange-setup/setup-form.ts';
import {
  createSetupWizardSpec,
  defaultSetupWizardState,
  type ExchangeSetupPageId,
  getVisiblePage,
} from '../../../../src/consoles/exchange-setup/setup-wizard-model.ts';
import {
  findPrerequisiteByReason,
  listPrerequisitesForAction,
  toPrerequisiteResults,
} from '../../../../src/consoles/shared/prerequisites.ts';
import { findLatestJob, getSetupProgress } from '../../../../src/consoles/shared/setup-progress.ts';
import { validateWizardPage } from '../../../../src/consoles/shared/wizard-machine.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';
import { RackRoomFixture } from '../windows/rack-room-fixture.ts';

describe('component selection', () => {
  it('installs both components for Typical and the selected ones for Custom', () => {
    const custom = withSetupAction(defaultExchangeSetupForm, 'custom');
    const less = withComponentSelection(custom, 'messaging', false);
    expect(less.chosen).toEqual(['systemManagement']);
    expect(withSetupAction(less, 'typical').chosen).toEqual(['messaging', 'systemManagement']);
    expect(withComponentSelection(less, 'messaging', true).chosen).toEqual(['messaging', 'systemManagement']);
    expect(buildExchangeSetupCommand({ ...less, path: ' C:\\Exchsrvr ' }, 'NODE1')).toEqual({
      type: 'installExchange',
      node: 'NODE1',
      components: ['systemManagement'],
      path: 'C:\\Exchsrvr',
    });
  });
});

describe('Setup actions', () => {
  it('map to the corresponding commands', () => {
    expect(
      buildExchangeSetupCommand(withSetupAction(defaultExchangeSetupForm, 'forestPrep'), 'NODE1'),
    ).toEqual({
      type: 'prepareForest',
      node: 'NODE1',
    });
    expect(
      buildExchangeSetupCommand(withSetupAction(defaultExchangeSetupForm, 'domainPrep'), 'NODE1'),
    ).toEqual({
      type: 'prepareDomain',
      node: 'NODE1',
    });
    expect(buildExchangeSetupCommand(withSetupAction(defaultExchangeSetupForm, 'remove'), 'NODE1')).toEqual({
      type: 'removeExchange',
      node: 'NODE1',
    });
    const offered = listSetupActions(undefined);
    expect(
      offered.filter((action) => isInstallAction(withSetupAction(defaultExchangeSetupForm, action))),
    ).toEqual(['typical', 'custom']);
  });

  it('include Remove if Exchange is installed, and Upgrade for Exchange 2000 (E-71, E-77)', () => {
    const computer = findNodeByName(createClusterRun().world, 'NODE1');
    if (computer === undefined) throw new Error('no NODE1');
    expect(listSetupActions({ ...computer, exchange: null })).not.toContain('remove');
    expect(listSetupActions(computer)).toContain('remove');
    expect(getActionLabelKey('typical', computer)).toBe('typical');
    const old = { path: 'C:\\Exchsrvr', components: [], version: '2000' } as const;
    expect(getActionLabelKey('typical', { ...computer, exchange: old })).toBe('upgrade');
    expect(getComponentActionLabelKey({ ...computer, exchange: old })).toBe('upgrade');
    expect(getComponentActionLabelKey({ ...computer, exchange: null })).toBe('install');
    const onNode = rejectedResult('exchange.evsOnNode', { evs: 'EVS1', node: 'NODE1' });
    expect(toPrerequisiteResults(onNode, listPrerequisitesForAction('remove'))).toContainEqual(
      expect.objectContaining({ id: 'virtualServers', status: 'error' }),
    );
  });

  it('finish by explaining whether to create or upgrade virtual servers in Cluster Administrator (E-77)', () => {
    const { world } = createClusterRun();
    const [evs] = Object.values(world.entities.evs);
    if (evs === undefined) throw new Error('no virtual server');
    const worldWithServers = (servers: World['entities']['evs']): World => ({
      ...world,
      entities: { ...world.entities, evs: servers },
    });
    expect(getCompletionMessageKey(worldWithServers({}))).toBe('completionNext');
    expect(getCompletionMessageKey(worldWithServers({ [evs.id]: { ...evs, version: '2000' } }))).toBe(
      'completionUpgrade',
    );
    expect(getCompletionMessageKey(world)).toBe('completionCarries');
  });

  it('check only the Active Directory prerequisites for ForestPrep and DomainPrep', () => {
    const shown = (action: SetupAction) =>
      toPrerequisiteResults(acceptedResult, listPrerequisitesForAction(action)).map(({ id }) => id);
    expect(shown('forestPrep')).toEqual(['computer', 'directory', 'permissions', 'oneAtATime']);
    expect(shown('domainPrep')).toEqual([
      'computer',
      'directory',
      'permissions',
      'preparation',
      'oneAtATime',
    ]);
    const again = { ok: true, warnings: [{ reason: 'exchange.alreadyPrepared', params: {} }] } as const;
    expect(toPrerequisiteResults(again, listPrerequisitesForAction('forestPrep'))).toContainEqual({
      id: 'preparation',
      status: 'warning',
      reason: 'exchange.alreadyPrepared',
      params: {},
    });
  });
});

describe('prerequisites', () => {
  const prerequisites = listPrerequisitesForAction('typical');

  it('are all met when the command is allowed', () => {
    const results = toPrerequisiteResults({ ok: true, warnings: [] });
    expect(results.map((result) => result.id)).toEqual(prerequisites);
    expect(results.every((result) => result.status === 'ok')).toBe(true);
  });

  it('show a warning on the corresponding check', () => {
    const warnings = [{ reason: 'exchange.otherNodeInstalling', params: {} }] as const;
    const results = toPrerequisiteResults({ ok: true, warnings });
    expect(results.find((result) => result.id === 'oneAtATime')?.status).toBe('warning');
    expect(results).toHaveLength(prerequisites.length);
  });

  it('show a rejection on the corresponding check and mark the others as not checked', () => {
    const results = toPrerequisiteResults(rejectedResult('exchange.noMsdtc'));
    expect(results.find((result) => result.id === 'msdtc')).toMatchObject({
      status: 'error',
      reason: 'exchange.noMsdtc',
    });
    expect(results.filter((result) => result.status === 'notChecked')).toHaveLength(prerequisites.length - 1);
  });

  it('show an unrecognized rejection as a separate entry', () => {
    const results = toPrerequisiteResults(rejectedResult('run.ended'));
    expect(results[0]).toMatchObject({ id: 'other', status: 'error', reason: 'run.ended' });
  });

  it('cover the rejections that the engine returns for an unprepared server', () => {
    const room = new RackRoomFixture().boot();
    const reasonOf = (node: string) => {
      const result = room.query(buildExchangeSetupCommand(defaultExchangeSetupForm, node));
      return result.ok ? null : result.reason;
    };
    expect(reasonOf('NODE2')).toBe('exchange.noPrerequisites');
    expect(reasonOf('NODE1')).toBe('directory.unreachable');
    room.setPublicAddress('NODE1', '10.1.0.21');
    const outside = reasonOf('NODE1');
    expect(outside === null ? 'none' : findPrerequisiteByReason(outside)).toBe('clusterService');
  });
});

describe('wizard pages', () => {
  it('report each error where it can be corrected', () => {
    const spec = createSetupWizardSpec('NODE1');
    const rejectionOn = (page: ExchangeSetupPageId, reason: Parameters<typeof rejectedResult>[0]) =>
      validateWizardPage(spec, { page, fields: defaultSetupWizardState.fields }, 'checks', () =>
        rejectedResult(reason),
      )?.reason ?? null;
    expect(rejectionOn('welcome', 'exchange.alreadyInstalled')).toBeNull();
    expect(rejectionOn('components', 'exchange.alreadyInstalled')).toBe('exchange.alreadyInstalled');
    expect(rejectionOn('components', 'exchange.domainNotPrepared')).toBeNull();
    expect(rejectionOn('welcome', 'exchange.noMsdtc')).toBeNull();
    expect(rejectionOn('components', 'exchange.pathNotLocal')).toBe('exchange.pathNotLocal');
    expect(rejectionOn('components', 'exchange.noMsdtc')).toBeNull();
    expect(rejectionOn('checks', 'exchange.noMsdtc')).toBe('exchange.noMsdtc');
    expect(rejectionOn('summary', 'exchange.otherNodeInstalling')).toBe('exchange.otherNodeInstalling');
  });

  it('show progress while Setup is running, and then the completion page', () => {
    expect(getVisiblePage('welcome', true)).toBe('progress');
    expect(getVisiblePage('progress', true)).toBe('progress');
    expect(getVisiblePage('progress', false)).toBe('completion');
    expect(getVisiblePage('components', false)).toBe('components');
  });
});

describe('Setup progress', () => {
  const job: Job = {
    id: 'job:1',
    jobKind: 'installExchange',
    node: 'node:NODE1',
    startedAt: ms(1000),
    endsAt: ms(5000),
    steps: [
      { code: 'exchange.checkPrerequisites', at: ms(1000) },
      { code: 'exchange.copyFiles', at: ms(2000) },
      { code: 'exchange.finish', at: ms(4000) },
    ],
    state: 'running',
    payload: { node: 'NODE1', components: [], path: 'C:\\Exchsrvr' },
  };

  it('derives the current step, completed fraction and remaining time from the job', () => {
    const progress = getSetupProgress(job, 2500);
    expect(progress.steps.map((step) => step.status)).toEqual(['done', 'running', 'waiting']);
    expect(progress.fraction).toBeCloseTo(0.375);
    expect(progress.remainingMs).toBe(2500);
  });

  it('is 100% for a finished job, regardless of the time', () => {
    const progress = getSetupProgress({ ...job, state: 'done' }, 9_000);
    expect(progress.steps.every((step) => step.status === 'done')).toBe(true);
    expect(progress.fraction).toBe(1);
  });

  it('uses the most recent job on this computer', () => {
    const room = new RackRoomFixture();
    expect(findLatestJob(room.world, room.node('NODE1'), ['installExchange'])).toBeNull();
    const other: Job = { ...job, id: 'job:2', node: 'node:NODE2' };
    const newer: Job = { ...job, id: 'job:3' };
    const jobs = { 'job:1': job, 'job:2': other, 'job:3': newer };
    const world = { ...room.world, entities: { ...room.world.entities, job: jobs } };
    expect(findLatestJob(world, room.node('NODE1'), ['installExchange'])?.id).toBe('job:3');
  });
});
