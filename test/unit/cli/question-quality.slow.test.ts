import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createDataFolder, runSim } from '../../support/questions.ts';

const moveTo = (to: string) => [{ run: `cluster group Files /moveto:${to}` }];
const labels = {
  b: 'cluster group Files /moveto:B',
  c: 'cluster group Files /moveto:C',
  pause: 'Pause node A.',
  offline: 'Take the group offline.',
};
const question = {
  id: 'ours',
  objective: '70-223.cluster-service',
  cites: ['P-16'],
  handbook: 'failover',
  given: { nodes: ['A', 'B', 'C'], groups: [{ name: 'Files', owner: 'A', resources: [{ name: 'App' }] }] },
  goal: [{ within: { time: '1m', expect: { group: 'Files', owner: 'B', state: 'Online' } } }],
  options: [
    { id: 'b', right: true, do: moveTo('B') },
    { id: 'c', do: moveTo('C') },
    { id: 'pause', do: [{ pause: 'A' }] },
    { id: 'offline', do: [{ offline: { group: 'Files' } }] },
  ],
  text: { en: { question: 'You need to run Files on node B.', options: labels, why: labels } },
};
const [right, ...wrong] = question.options;

function validate(changes: object, ...flags: readonly string[]) {
  const folder = createDataFolder({ 'ours.yaml': { items: [{ ...question, ...changes }] } });
  return runSim('items', join(folder, 'ours.yaml'), ...flags);
}

describe('quality checks of a custom question', () => {
  it('accept a question that meets the standard', async () => {
    const { code, text } = await validate({});
    expect([code, text.includes('Warning')]).toEqual([0, false]);
  });

  it('report a question that is not simulated, and require "given" if it has tests', async () => {
    const options = question.options.map(({ do: _, ...option }) => option);
    expect(await validate({ given: undefined, goal: undefined, options })).toMatchObject({
      code: 0,
      text: expect.stringContaining('were not simulated: 1.'),
    });
    expect(await validate({ given: undefined })).toMatchObject({
      code: 2,
      text: expect.stringContaining('"given" is missing'),
    });
  });

  const ownsQuorum = { goal: [...question.goal, { expect: { quorum: {}, owner: 'A' } }] };
  it.each([
    ['two options', { options: [right, wrong[0]] }, 'has 2 options'],
    ['an unknown fact', { cites: ['manual-4'] }, 'manual-4 does not exist'],
    ['an unsourced fact', { cites: ['M-4'] }, 'M-4 has no public source'],
    ['an unknown handbook page', { handbook: 'nowhere' }, 'Set "handbook"'],
    ['a key that depends on the quorum owner', ownsQuorum, '"quorum":{"owner":"C"'],
    [
      'a detail that the text does not state',
      { ...ownsQuorum, stated: ['quorumOwner'] },
      'does not mention it',
    ],
    [
      'a key that depends on the node order',
      { goal: [...question.goal, { expect: { node: 'A', nodeId: 1 } }] },
      '"nodes":["C","B","A"]',
    ],
    ['a key that fails in a listed variation', { vary: [{ nodes: ['A', 'C'] }] }, '"nodes":["A","C"]'],
    [
      'a command that is not the one that runs',
      { options: [{ ...right, do: [{ move: { group: 'Files', to: 'B' } }] }, ...wrong] },
      'Option b shows a command',
    ],
    [
      'a search for translated output',
      { goal: [...question.goal, { refused: { step: { run: 'cluster node | find "Listing status"' } } }] },
      'depends on the language',
    ],
    [
      'an exhibit filter that matches only in English',
      {
        exhibit: { kind: 'command', node: 'A', run: ['systeminfo | find "OS Name"'] },
        text: {
          en: { ...question.text.en, exhibit: 'Edition' },
          de: { ...question.text.en, exhibit: 'Edition' },
        },
      },
      'matches different lines',
    ],
    [
      'a goal that needs no action',
      {
        goal: [{ always: { for: '10s', expect: { group: 'Files', state: 'Online' } } }],
        options: [{ id: 'pause', right: true, do: [{ pause: 'A' }] }, wrong[0], wrong[2]],
      },
      'met without any action',
    ],
  ])('only warn about %s', async (_, changes, warning) => {
    const { code, text } = await validate(changes);
    expect(text).toContain(warning);
    expect(code).toBe(0);
    expect((await validate(changes, '--keys-only')).text).not.toContain('Warning');
  });
});

it('a combined question passes only if no other selection reaches the goal', async () => {
  const combined = (...ids: readonly string[]) => ({
    kind: 'multiple',
    combined: true,
    goal: [...question.goal, { expect: { node: 'A', state: 'Paused' } }],
    options: question.options.map(({ id, do: actions }) => ({
      id,
      do: actions,
      ...(ids.includes(id) && { right: true }),
    })),
  });
  expect((await validate(combined('b', 'pause'))).code).toBe(0);
  const { code, text } = await validate(combined('c', 'pause'));
  expect(code).toBe(1);
  expect(text).toContain('option b, pause: This option is marked as incorrect');
});

it('--explain shows the exhibit and where each incorrect option fails', async () => {
  const exhibit = { kind: 'command', node: 'A', run: ['cluster node'] };
  expect((await validate({ exhibit })).code).toBe(2);
  const text = { en: { ...question.text.en, exhibit: 'Node states' } };
  const explained = await validate({ exhibit, text }, '--explain');
  expect(explained.text).toMatch(/\| B +2 +Up[\s\S]*b: passes\n {2}c: fails at .* is owned by C/);
  expect((await validate({ exhibit: { ...exhibit, node: 'Z' }, text })).code).toBe(1);
});

it('reports the questions of a large file in their order, whichever thread checks them', async () => {
  const misjudged = {
    ...question,
    goal: [{ expect: { group: 'Files', owner: 'A' } }],
    steps: [{ wait: '1m' }],
  };
  const items = Array.from({ length: 50 }, (_, index) => ({ ...misjudged, id: `ours-${index}` }));
  const folder = createDataFolder({ 'ours.yaml': { items } });
  const { code, text } = await runSim('items', join(folder, 'ours.yaml'), '--keys-only');
  expect(code).toBe(1);
  expect([...new Set(text.match(/^ours-\d+/gm))]).toEqual(items.map(({ id }) => id));
});
