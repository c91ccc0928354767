import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { minutes } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createSession, filterByVariants, findMistakes, runScript, type Session } from '#session';
import {
  formatMistakeLines,
  formatReportLines,
  formatUnfixedCauseLines,
} from '../../../src/cli/report-text.ts';
import { MistakeSearch } from '../../../src/session/counterfactual/find-mistakes.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { playNeedlessRestart, playTimed } from '../../support/timed-run.ts';

const base = getBuiltInLevel('28-the-red-light');
const { twists: _twists, ...withoutVariants } = base;
/** A healthy two-node cluster with no faults and no reference solution. */
const healthy: CompiledLevel = { ...withoutVariants, reference: [], setup: { ...base.setup, causes: [] } };

const store = {
  node: 'NODE1',
  server: 'EVS1',
  storageGroup: 'First Storage Group',
  store: 'Mailbox Store (EVS1)',
};
const offline: Command = { type: 'offlineGroup', group: 'EVS1' };
const online: Command = { type: 'onlineGroup', group: 'EVS1' };

const play = (...steps: Parameters<typeof playTimed>[2]) => playTimed(healthy, 1, steps, 60);

/** Returns the command types of each mistake. */
const listTypes = (session: Session) =>
  findMistakes(session).map((one) => [one, ...(one.together ?? [])].map(({ command }) => command.type));

function playFaultyRun(levelId: string, id: string): Session {
  const level = getBuiltInLevel(levelId);
  const session = createSession({ level, seed: 1 });
  const script = level.blunders.find((one) => one.id === id)?.script ?? [];
  runScript(session, filterByVariants(session.level.drawn ?? [], script), level.setup.deadlineMs);
  return session;
}

it('names the answer that limited the medal', () => {
  expect(formatReportLines(playNeedlessRestart().report())).toContain(
    'Limited by      downtime (at most bronze)',
  );
});

describe('mistakes', () => {
  it('do not include the downtime of a covered test that the replay rejects', () => {
    const session = play(
      [0, { type: 'restartComputer', node: 'NODE1' }],
      [20, { type: 'moveGroup', group: 'EVS1', to: 'NODE1' }],
    );
    const testMinutes =
      (session.report().causes.find(({ fromMs }) => fromMs >= minutes(20))?.userMs ?? 0) / 60_000;
    expect(testMinutes).toBeGreaterThan(0);
    expect(findMistakes(session)).toMatchObject([{ at: 0, without: testMinutes }]);
  });

  it('name a needless restart, with figures for the whole run', () => {
    const session = playNeedlessRestart();
    const { lostUserMs, causes } = session.report();
    const [first, ...others] = findMistakes(session);
    expect(others).toEqual([]);
    expect(first).toMatchObject({ command: { type: 'restartComputer', node: 'NODE1' }, at: 0 });
    expect(first?.lostUserMinutes).toBe(lostUserMs / 60_000);
    // The later failure still causes downtime, although it now affects the other node.
    expect(first?.without).toBeGreaterThan(300);
    expect(first?.without).toBeLessThan((causes[0]?.userMs ?? 0) / 60_000 / 5);
    expect(formatMistakeLines(findMistakes(session))[1]).toContain('Restart NODE1');
  });

  it('are sorted by cost, and do not include the commands that restored service', () => {
    const session = play(
      [1, { type: 'dismountStore', ...store }],
      [2, { type: 'mountStore', ...store }],
      [10, offline],
      [30, online],
    );
    expect(listTypes(session)).toEqual([['offlineGroup'], ['dismountStore']]);
  });

  it('include a later command that would be harmful on its own', () => {
    const session = play(
      [1, { type: 'holdPowerButton', device: 'NODE1' }],
      [10, { type: 'pressPowerButton', device: 'NODE1' }],
    );
    expect(listTypes(session)).toEqual([['holdPowerButton', 'pressPowerButton']]);
    expect(findMistakes(session)[0]?.without).toBe(0);
  });

  it("combine actions that hide each other's cost", () => {
    const session = play([1, { type: 'dismountStore', ...store }], [1, offline]);
    expect(listTypes(session)).toEqual([['dismountStore', 'offlineGroup']]);
    expect(findMistakes(session)[0]?.without).toBe(0);
  });

  it('include an action that made a later fault worse, but not the fault', () => {
    const session = play(
      [1, { type: 'pauseNode', node: 'NODE2' }],
      [5, { type: 'injectFault', fault: 'power', target: { kind: 'ownerOfEvs' } }],
    );
    expect(listTypes(session)).toEqual([['pauseNode']]);
  });

  it('exclude an interruption that the fix required', () => {
    const level = getBuiltInLevel('31-half-the-house');
    const seed = [...Array(100).keys()].find((one) =>
      createSession({ level, seed: one }).level.drawn?.includes('address'),
    );
    const session = createSession({ level: { ...level, reference: [] }, seed: seed ?? 0 });
    runScript(session, filterByVariants(session.level.drawn ?? [], level.reference), level.setup.deadlineMs);
    expect(session.report().outcome).toBe('won');
    expect(listTypes(session)).toEqual([]);
  });

  it('exclude the failover tests that par covers', () => {
    expect(listTypes(playFaultyRun('04-first-virtual-server', 'tries-it'))).toEqual([]);
    expect(listTypes(playFaultyRun('04-first-virtual-server', 'tries-it-thrice'))).toEqual([['moveGroup']]);
  });

  it('are found even if a later fault would have affected the other node', () => {
    expect(listTypes(playFaultyRun('01-first-cluster', 'pulls-the-plug'))[0]).toContain('holdPowerButton');
  });

  it('take a limited number of steps to find', () => {
    const toggles = [...Array(70).keys()].map(
      (index) => [index * 3, index % 2 === 0 ? offline : online] as const,
    );
    expect([...new MistakeSearch(playTimed(healthy, 1, toggles, 220)).run()].length).toBeLessThan(50);
  });
});

describe('the text report of a case', () => {
  it('lists the unfixed causes and the diagnosis', () => {
    const session = playNeedlessRestart({ component: 'NODE2', cause: 'clockSkew' });
    expect(formatReportLines(session.report())).toContain('Diagnosis       correct: Clock skew (NODE2)');
    const untouched = createSession({ level: base, seed: 90_210 });
    untouched.advanceTo(minutes(1));
    expect(formatUnfixedCauseLines(untouched.frame().world, untouched.level.texts['en'])).toEqual([
      'Unfixed causes',
      expect.stringMatching(/^ {2}clock \(required for gold\): Original problem: The clock on NODE2/),
      expect.stringMatching(/^ {4}Remaining problem: .*NODE2/),
    ]);
  });
});
