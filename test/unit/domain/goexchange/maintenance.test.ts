import { describe, expect, it } from 'vitest';
import type { Command, World } from '#domain';
import { countAllAffectedUsers, findNodeByName, getConditionProgress } from '#domain/selectors';
import { hours, minutes } from '#kernel';
import { EngineHarness } from '../../../support/engine-harness.ts';
import {
  createGoExchangeSession,
  jobSetupCommands,
  monthlyJob,
} from '../../../support/goexchange-session.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

const start: Command = { type: 'runMaintenanceJob', ...monthlyJob };
const daily = { type: 'planMaintenanceJob', ...monthlyJob, beginsAt: '22:00', every: 'day' } as const;
const revoke: Command = { type: 'revokeGoExchangeLicence', node: 'NODE1' };
const moveTo = (to: string): Command => ({ type: 'moveGroup', group: 'EVS1', to });
const runsOf = ({ world }: EngineHarness, node = 'NODE1') =>
  findNodeByName(world, node)?.goexchange?.runs ?? [];
const resultsOf = (run: EngineHarness, node?: string) => runsOf(run, node).map(({ result }) => result);

function play(run: EngineHarness, ...steps: readonly (Command | number)[]): EngineHarness {
  for (const step of steps)
    if (typeof step === 'number') run.wait(step);
    else run.do(step);
  return run;
}

/** Sets up level 39 with a job on NODE1, but without the level's fault or time limit. */
function room(overrides: Partial<World> = {}): EngineHarness {
  const { world } = createGoExchangeSession().frame();
  const run = new EngineHarness(twoNodeRoom());
  run.world = {
    ...world,
    entities: { ...world.entities, fault: {} },
    queue: world.queue.filter(({ to }) => to !== 'goal'),
    ...overrides,
  };
  return play(run, ...jobSetupCommands);
}

describe('a GOexchange maintenance run', () => {
  it('sends advance notice, starts on schedule and produces a report (GX-24, GX-25, GX-29, GX-31, GX-39)', () => {
    const run = play(room(), daily, hours(6));
    const events = run.world.events.filter(({ type, at }) => type.startsWith('goexchange.') && at > 0);
    expect(events.map(({ type, at }) => `${type} ${at / 60_000}`)).toEqual([
      'goexchange.announced 105',
      'goexchange.started 120',
      'goexchange.completed 302',
    ]);
    const report = runsOf(run)[0]?.stores[0];
    expect(report).toMatchObject({ beforeMb: 8008, afterMb: 6807 });
    expect(report?.passes.map(({ phase, errors }) => `${phase} ${errors}`)).toEqual([
      'correct 23',
      'correct 2',
      'correct 0',
      'correctAgain 4',
      'correctAgain 0',
    ]);
  });

  it('finds no errors and reclaims no space when repeated the next day (GX-40)', () => {
    const [, second] = runsOf(play(room(), daily, hours(30)));
    expect(second?.stores[0]).toMatchObject({
      beforeMb: 6807,
      afterMb: 6807,
      passes: [{ errors: 0 }, { errors: 0 }],
    });
  });

  it('can damage a store if error correction is interrupted, and repairs it if rerun to completion (GX-48)', () => {
    const interrupted = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) =>
      play(room({ seed }), start, minutes(20), moveTo('NODE2'), minutes(10)),
    );
    expect(new Set(interrupted.map(({ world }) => countAllAffectedUsers(world)))).toEqual(new Set([0, 200]));
    for (const run of interrupted.filter(({ world }) => countAllAffectedUsers(world) > 0)) {
      const store = { server: 'EVS1', storageGroup: 'First Storage Group', store: 'Mailbox Store (EVS1)' };
      expect(run.try({ type: 'mountStore', node: 'NODE1', ...store })).toMatchObject({
        reason: 'store.damaged',
      });
      const repairJob = { node: 'NODE1', job: 'Mend' };
      play(
        run,
        moveTo('NODE1'),
        minutes(10),
        { type: 'createMaintenanceJob', ...repairJob, script: 'errorCorrection' },
        { type: 'runMaintenanceJob', ...repairJob },
        hours(1),
      );
      expect(countAllAffectedUsers(run.world)).toBe(0);
    }
  });
});

describe('a GOexchange schedule', () => {
  it('meets an objective only if it recurs and the job would complete (X-7)', () => {
    const met = (...steps: readonly (Command | number)[]) =>
      getConditionProgress(play(room(), ...steps).world, { kind: 'maintenancePlanned', evs: 'EVS1' }).done;
    expect(met({ ...daily, endsAt: '01:02' })).toBe(1);
    expect(met({ ...daily, endsAt: '01:01' })).toBe(0);
    expect(met({ type: 'planMaintenanceJob', ...monthlyJob, beginsAt: '22:00' })).toBe(0);
    expect(met(daily, moveTo('NODE2'), minutes(10))).toBe(0);
  });

  it('starts the job on the specified day unless it is canceled or another run is in progress (GX-6)', () => {
    expect(runsOf(play(room(), { ...daily, daysLater: 2 }, hours(60)))).toMatchObject([
      { startedAt: hours(50) },
    ]);
    expect(runsOf(play(room(), daily, start, hours(12)))).toMatchObject([{ startedAt: 0 }]);
    for (const type of ['unplanMaintenanceJob', 'deleteMaintenanceJob'] as const)
      expect(runsOf(play(room(), daily, { type, ...monthlyJob }, hours(12)))).toEqual([]);
    expect(room().try({ ...daily, endsAt: '25:00' })).toMatchObject({ reason: 'time.invalid' });
  });

  it("is restored from the node's backup, without resuming the run that was in progress (GX-2)", () => {
    const node = 'NODE1';
    const run = play(
      room(),
      daily,
      start,
      { type: 'backUpNode', node, kind: 'asr', media: 'Tape' },
      hours(4),
      { type: 'writeRecoveryFloppy', node },
      { type: 'uninstallGoExchange', node },
    );
    play(
      run,
      { type: 'injectFault', fault: 'systemDisk', target: { kind: 'node', node } },
      { type: 'holdPowerButton', device: node },
      minutes(1),
      { type: 'replaceSystemDisk', node },
      { type: 'pressPowerButton', device: node },
      minutes(5),
    );
    play(run, { type: 'restoreNode', node, floppy: 1, media: 1 }, hours(24));
    expect(resultsOf(run)).toEqual(['nodeLost', 'evsNotHere']);
    expect(countAllAffectedUsers(run.world)).toBe(0);
  });
});

describe('a GOexchange license', () => {
  it('cannot be renewed by relicensing or revoked if it covers a single run (GX-50, GX-51)', () => {
    const run = room({ boughtLicences: { licences: 1, mailboxes: 250, runs: 1 } });
    play(run, start, hours(4), { type: 'licenseGoExchange', node: 'NODE1' }, start, hours(1));
    expect(resultsOf(run)).toEqual(['completed', 'runsUsedUp']);
    expect(run.try(revoke)).toMatchObject({ reason: 'goexchange.singleShotStays' });
    expect(run.try({ type: 'licenseGoExchange', node: 'NODE1', mailboxes: 251 })).toMatchObject({
      reason: 'goexchange.notBought',
    });
  });

  it('can be transferred only from a retired server (GX-45, GX-51)', () => {
    const onNode2 = (command: Command) => ({ ...command, node: 'NODE2' });
    const run = play(
      room(),
      { type: 'uninstallGoExchange', node: 'NODE1' },
      ...jobSetupCommands.map(onNode2),
      onNode2(start),
    );
    expect(run.try(revoke)).toMatchObject({ reason: 'goexchange.notRetired' });
    play(
      run,
      { type: 'stopClusterService', node: 'NODE1' },
      minutes(10),
      { type: 'evictNode', node: 'NODE1' },
      revoke,
    );
    play(run, { type: 'licenseGoExchange', node: 'NODE2', evs: 'EVS1' }, onNode2(start), hours(4));
    expect(resultsOf(run, 'NODE2')).toEqual(['noLicence', 'completed']);
  });
});
