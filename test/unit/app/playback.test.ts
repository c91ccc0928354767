import { describe, expect, it } from 'vitest';
import { listTestsForAnswer, type QuestionSimulation } from '#exam';
import { buildLabFromDefinition, toQuestionSetup } from '#scenarios';
import { listContrasts } from '../../../scripts/playback/compare-answers.ts';
import { trimGoal } from '../../../src/app/study/questions/review/goal-steps.ts';
import { toPlaybackFrames } from '../../../src/app/study/questions/review/playback-frames.ts';
import { recordPlayback } from '../../../src/app/study/questions/review/record-playback.ts';
import { selectContrast } from '../../../src/app/study/questions/review/select-contrast.ts';
import { createQuestion } from '../../support/study-fixtures.ts';

const start = { online: { group: 'EVS2' } };
const createProbe = { createAccount: 'probe' };

/** The option `idle` leaves EVS2 offline. The option `account` fails for a reason that the view cannot show. */
const simulation: QuestionSimulation = {
  kind: 'single',
  given: {
    nodes: ['NODE1', 'NODE2'],
    evs: [
      { name: 'EVS1', owner: 'NODE1' },
      { name: 'EVS2', owner: 'NODE2' },
    ],
  },
  steps: [{ offline: { group: 'EVS2' } }, { wait: '2m' }],
  goal: [{ within: { time: '5m', expect: { group: 'EVS2', state: 'Online' } } }, createProbe, { wait: '1m' }],
  options: [
    { id: 'start', right: true, do: [start] },
    { id: 'idle', do: [{ wait: '1m' }] },
    { id: 'account', do: [createProbe, start] },
  ],
};

it('finds only the incorrect answers that look different, and the group that shows it', () => {
  expect(listContrasts(simulation)).toEqual({ idle: 'EVS2' });
});

it('starts a playback at the decision, and captions only actions with a visible effect', () => {
  const built = buildLabFromDefinition(toQuestionSetup(simulation));
  const [trial = expect.fail()] = listTestsForAnswer(simulation, ['start']);
  const recording = recordPlayback(built.ok ? built.value : expect.fail(), simulation.steps ?? [], trial);
  const [first = expect.fail(), second, ...later] = toPlaybackFrames(recording.frames);
  expect(first).toMatchObject({
    part: 'decision',
    world: { now: (recording.frames[0]?.world.now ?? 0) + 120_000 },
  });
  expect(second).toMatchObject({
    part: 'answer',
    action: { command: { type: 'onlineGroup', group: 'EVS2' } },
  });
  expect(new Set(later.map(({ action }) => action))).toEqual(new Set([second?.action, null]));
});

it('ends the correct answer with the test that the incorrect answer failed', () => {
  const goal = [{ online: {} }, { within: {} }, { wait: '1m' }, { fault: {} }, { expect: {} }];
  expect([0, 1, 2, 4, 5].map((stepsRun) => trimGoal(goal, stepsRun).length)).toEqual([3, 3, 3, 5, 5]);
});

describe('the incorrect answer to play', () => {
  const select = (answer: string[]) =>
    selectContrast({ b: 'EVS1', c: null }, createQuestion('q', 'run'), answer);

  it('is the candidate’s own, and there is none if it looks like the correct one', () => {
    expect(select(['c'])).toEqual({ options: ['c'], group: null });
    expect(select(['d'])).toBeNull();
  });

  it('is an example after a correct or blank answer', () => {
    expect([select(['a']), select([])]).toEqual(Array(2).fill({ options: ['b'], group: 'EVS1' }));
  });

  it('has the candidate’s order in an ordering question', () => {
    const item = createQuestion('q', 'run', { kind: 'sequence' });
    const answer = ['b', 'a', 'd', 'c'];
    expect(selectContrast({ 'b a c d': null, 'b a d c': null }, item, answer)?.options).toEqual(answer);
  });
});
