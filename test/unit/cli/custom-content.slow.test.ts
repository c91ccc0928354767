import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { compileLevelFiles, isYamlFilePath } from '#authoring';
import { createExamSource } from '../../../src/cli/exam-source.ts';
import { runSimCli } from '../../../src/cli/run.ts';
import { createTempDataFolder } from './data-folder.ts';

const objective = 'ours.accounts';
const question = {
  ...parse(readFileSync('items/retired/accounts.yaml', 'utf8')).items[0],
  id: 'ours',
  objective,
};
const questions = JSON.stringify({ items: [question] });
const objectives = JSON.stringify({
  objectives: [{ id: objective, exam: 'Ours', source: 'ours', text: { en: 'Accounts' } }],
});
const exam = (id: string, items = 1) =>
  JSON.stringify({
    id,
    minutes: 5,
    pass: 0.5,
    attempts: { count: 1, waitHours: 1 },
    saveAndReturn: false,
    tasks: [{ objective, items }],
    text: { en: { title: id, lead: id } },
  });
const valid = {
  'exams/objectives.yaml': objectives,
  'items/ours.yaml': questions,
  'exams/ours.yaml': exam('ours'),
};

const LEVEL = 'levels/01-first-cluster';
const uppercaseLevel = readdirSync(LEVEL).map((name) => {
  const text = readFileSync(`${LEVEL}/${name}`, 'utf8')
    .replace('id: 01-first-cluster', 'id: 90-ours')
    .replace(/^coach:.*/m, '');
  return [`Levels/90-ours/${name.replace('.yaml', '.yml').toUpperCase()}`, Buffer.from(text)] as const;
});

it('finds exams, objectives, questions and levels in any letter case and as .yml', () => {
  const { folder, output, errors } = createTempDataFolder({
    'Exams/Objectives.yml': objectives,
    'Exams/Ours.YAML': exam('ours'),
    'Exams/._Ours.yaml': '\0\x05',
    'ITEMS/ours.YML': questions,
    ...Object.fromEntries(uppercaseLevel),
  });
  const { exams, items, rooms } = createExamSource(folder, () => null, output).getQuestionBank('ours');
  expect([exams[0]?.id, items.at(-1)?.id, rooms.at(-1)?.level, errors()]).toEqual([
    'ours',
    'ours',
    '90-ours',
    '',
  ]);
});

it('imports a level with uppercase .yml file names', () => {
  const level = compileLevelFiles(new Map(uppercaseLevel.filter(([path]) => isYamlFilePath(path))));
  expect(level).toMatchObject({ ok: true, value: { id: '90-ours', texts: { en: {}, de: {} } } });
});

it('offers a valid exam next to a broken exam and a broken level', () => {
  const { folder, output, errors } = createTempDataFolder({
    ...valid,
    'exams/mine.yaml': 'id: mine',
    'levels/90-x/level.yaml': 'id: 90-x\ncourse:',
  });
  expect(createExamSource(folder, () => null, output).exams()[0]?.id).toBe('ours');
  expect(errors()).toContain('mine.yaml:1:1:');
});

it('exits with 2 and reports every broken or ignored file', async () => {
  const { folder, output, errors } = createTempDataFolder({
    ...valid,
    'exams/mine.yaml': 'id: mine\nminutes: sixty',
    'exams/blank.yaml': exam('blank', 0),
    'exams/clusters-in-brief.YAML': exam('clusters-in-brief'),
    'exams/notepad.yaml.txt': exam('notepad'),
    'exams/folder.yaml/file': '',
    'items/second.yaml': questions,
    'levels/90-x/level.yaml': 'id: 90-x\n\tcourse: 1',
  });
  expect(await runSimCli(['items', '--data', folder], output)).toBe(2);
  for (const message of [
    /mine\.yaml:2:1: minutes: .*"sixty"/,
    /blank\.yaml:1:\d+: tasks\[0\]\.items/,
    /clusters-in-brief\.YAML:1:2: id: .*built-in/,
    /Rename it to notepad\.yaml/,
    /folder\.yaml:1:1: This path cannot be read/,
    /second\.yaml:1:\d+: id: .*more than once/,
    /90-x\/level\.yaml:\d+:\d+: /,
  ])
    expect(errors()).toMatch(message);
});

it('exits with 2 for a missing file or data folder', async () => {
  const { folder, output } = createTempDataFolder({});
  expect(await runSimCli(['items', `${folder}/missing.yaml`], output)).toBe(2);
  expect(await runSimCli(['items', '--data', `${folder}/missing`], output)).toBe(2);
});
