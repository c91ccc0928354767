import { describe, expect, it } from 'vitest';
import type { Command, ScoreReport } from '#domain';
import { lostUserMs } from '#domain/selectors';
import { exhaust, hours, minutes, ms, seconds } from '#kernel';
import { analyzeRunStepwise, runScript, type Session, slowToHumanPace } from '#session';
import { startVariant } from '../support/level-variants.ts';

type Script = Session['level']['reference'];
type Step = Script[number];

const step = (command: Command, timing: Partial<Step> = {}): Step => ({
  command,
  name: '',
  waitMs: 0,
  untilObjective: null,
  patienceMs: 0,
  ...timing,
});

/** Plays a variation of the reference solution. */
function play(session: Session, vary: (script: Script) => Script): ScoreReport & { findings: string[] } {
  const { reference, setup } = session.level;
  expect(runScript(session, vary(reference), setup.deadlineMs + 1).refused).toEqual([]);
  const findings = exhaust(analyzeRunStepwise(session)).findings.map(({ id }) => id);
  return { ...session.report(), findings };
}

const retime = (script: Script, type: Command['type'], timing: Partial<Step>): Script =>
  script.map((one) => (one.command.type === type ? { ...one, ...timing } : one));

describe('a test', () => {
  it('fails if its preparation comes only after it has begun', () => {
    const report = play(startVariant('03-one-road-too-few'), (script) =>
      retime(script, 'setNetworkPriority', { untilFault: 'heartbeat-cable' }),
    );
    expect(report).toMatchObject({ outcome: 'won', medal: 'silver' });
    expect(report.assessment?.failedTests).toMatchObject([{ fault: 'fault:heartbeat-cable' }]);
    expect(report.findings).toContain('failedTest');
  });

  it('passes if the trainee works on something else during a long log replay', () => {
    const report = play(startVariant('30-slow-to-come-back', 'store-replays', 'paused'), (script) =>
      retime(script, 'resumeNode', { untilObjective: null, untilFault: 'first', waitMs: minutes(2) }),
    );
    expect(report.medal).toBe('gold');
  });

  it('passes in spite of an action that the cluster did not need', () => {
    const report = play(startVariant('19-four-ways-in'), (script) => [
      ...script,
      step(
        { type: 'setGroupProperties', group: 'EVS1', description: 'Mail' },
        { untilFault: 'node-hangs', waitMs: seconds(30) },
      ),
    ]);
    expect(report).toMatchObject({ medal: 'gold', findings: [] });
  });
});

describe('a repair that is still open at closing', () => {
  const start = () => startVariant('33-all-lamps-green', 'unused', 'hang');
  const close = step({ type: 'closeIncident' }, { untilObjective: 'survive', waitMs: minutes(1) });

  it('keeps gold if the technician is at work', () => {
    const report = play(start(), (script) => [
      ...retime(script, 'callTechnician', { untilObjective: 'survive' }),
      close,
    ]);
    expect(report).toMatchObject({ medal: 'gold', unfixedCauses: [] });
  });

  it('costs gold if nobody was called', () => {
    const report = play(start(), (script) => [...script.slice(0, -1), close]);
    expect(report).toMatchObject({ medal: 'silver', unfixedCauses: ['partition'] });
  });
});

it.each([
  ['36-fifteen-minutes', 'first-power', 'first-power'],
  ['75-one-technician', 'both-links-down', 'unplugged'],
])('in %s, a node that is left on one power cord costs gold', (id, variant, cause) => {
  const report = play(startVariant(id, variant), (script) =>
    script.filter(({ command }) => command.type !== 'connectCable' || !command.from.endsWith('/psu2')),
  );
  expect(report).toMatchObject({ medal: 'silver', unfixedCauses: expect.arrayContaining([cause]) });
});

it('does not blame a second power failure for a cord that is missing since the first', () => {
  const report = play(startVariant('36-fifteen-minutes', 'first-power', 'second-power'), (script) =>
    script.filter(({ command }) => command.type !== 'connectCable' || command.to !== 'UPS-A/out2'),
  );
  expect(report).toMatchObject({ medal: 'silver', unfixedCauses: ['first-power'] });
});

it('does not hold a spreading outage against a repair within the allowed time', () => {
  const session = startVariant('41-a-helping-hand', 'controller-power', 'shuts-down');
  expect(play(session, () => slowToHumanPace(session))).toMatchObject({ medal: 'gold' });
});

it('names a deadline of the briefing that was missed', () => {
  const report = play(startVariant('39-one-licence'), (script) => [
    ...script.slice(0, 6),
    step({ type: 'moveGroup', group: 'EVS1', to: 'NODE1' }, { waitMs: hours(5) }),
    step({ type: 'runMaintenanceJob', node: 'NODE1', job: 'Monthly' }, { waitMs: minutes(5) }),
    ...script.slice(7),
  ]);
  expect(report).toMatchObject({ medal: 'silver', assessment: { lateObjectives: ['back'] } });
  expect(report.findings).toContain('missedDeadline');
});

describe('with the clock stopped', () => {
  function measureOutageSeconds(...commands: readonly Command[]): number {
    const session = startVariant('06-somebody-elses-cluster');
    for (const command of commands) expect(session.submit(command)).toMatchObject({ ok: true });
    session.advanceTo(ms(minutes(5)));
    return lostUserMs(session.frame().world) / 400 / 1000;
  }

  it('a switch still needs a minute to start', () => {
    expect(
      measureOutageSeconds(
        { type: 'disconnectCable', port: 'LAN-SW1/psu1' },
        { type: 'connectCable', cableKind: 'power', from: 'LAN-SW1/psu1', to: 'UPS-A/out1' },
      ),
    ).toBe(60);
  });

  it('a cable that is unplugged and plugged in again costs 20 seconds', () => {
    expect(
      measureOutageSeconds(
        { type: 'disconnectCable', port: 'NODE1/nic1' },
        { type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic1', to: 'LAN-SW1/2' },
      ),
    ).toBe(20);
  });
});
