import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import {
  applyExamAction,
  createExamAttempt,
  createExamEvidence,
  gradeExam,
  QUIZ_EXAM_ID,
  type QuestionDefinition,
} from '#exam';
import { createExamSource } from '../../../src/cli/exam-source.ts';
import { runSimCli } from '../../../src/cli/run.ts';

const folder = mkdtempSync(join(tmpdir(), 'own-exams-'));
const lines: string[] = [];
const output = { line: (line: string) => lines.push(line), error: (line: string) => lines.push(line) };
const source = createExamSource(folder, () => null, output);

const objective = 'ours.accounts';
const exam = {
  id: 'ours',
  minutes: 5,
  pass: 0.5,
  attempts: { count: 1, waitHours: 1 },
  saveAndReturn: false,
  tasks: [{ objective, items: 1 }],
  text: { en: { title: 'Ours', lead: 'One question.' } },
};

beforeAll(() => {
  for (const name of ['exams', 'items']) mkdirSync(join(folder, name));
  const objectives = [{ id: objective, exam: 'Ours', source: 'ours', text: { en: 'Accounts' } }];
  const [known] = (
    parse(readFileSync('items/retired/accounts.yaml', 'utf8')) as { items: QuestionDefinition[] }
  ).items;
  // JSON is valid YAML.
  writeFileSync(join(folder, 'exams/objectives.yaml'), JSON.stringify({ objectives }));
  writeFileSync(join(folder, 'exams/ours.yaml'), JSON.stringify(exam));
  const items = [{ ...known, id: 'our-question', objective }];
  writeFileSync(join(folder, 'items/ours.yaml'), JSON.stringify({ items }));
});

afterAll(() => rmSync(folder, { recursive: true }));

async function run(...args: readonly string[]): Promise<string> {
  lines.length = 0;
  const code = await runSimCli(args, output);
  return `${code} ${lines.join('\n')}`;
}

it('supports custom exams, questions and objectives without affecting the built-in exams', async () => {
  expect(source.exams().map(({ id }) => id)).toEqual([
    'ours',
    'availability',
    'clusters-in-brief',
    'exchange-clusters',
    'planning',
    'server-plus',
  ]);
  const [custom, builtIn] = [source.getQuestionBank('ours'), source.getQuestionBank('availability')];
  expect(builtIn.items.some(({ id }) => id === 'our-question')).toBe(false);
  expect(source.getQuestionBank(QUIZ_EXAM_ID).items.some(({ id }) => id === 'our-question')).toBe(true);
  expect(await run('items', '--keys-only', '--only', 'our-question', '--data', folder)).toBe(
    '0 Questions checked: 1. Answer key errors: 0.',
  );
  const [first] = custom.exams;
  const sitting = applyExamAction(
    createExamAttempt(first ?? expect.fail(), custom, 1),
    { act: 'finish' },
    60_000,
  );
  expect(sitting.tasks.map(({ id }) => id)).toEqual(['our-question']);
  const result = gradeExam(first ?? expect.fail(), sitting, custom, new Map());
  const content = { begunAt: 1, finishedAt: 2, sitting, rooms: {}, result };
  const file = join(folder, 'evidence.json');
  writeFileSync(file, JSON.stringify(createExamEvidence(first ?? expect.fail(), custom, content)));
  expect(await run('evidence', file, '--data', folder)).toMatch(/^0 .*Ours[\s\S]*Verification succeeded/);
  expect(await run('evidence', file)).toMatch(/^1 [\s\S]*Exam ours is not included/);
});

it('reports errors in a custom exam and still offers the built-in exams', () => {
  writeFileSync(join(folder, 'exams/ours.yaml'), JSON.stringify({ ...exam, minutes: 'five' }));
  lines.length = 0;
  expect(source.exams().map(({ id }) => id)).not.toContain('ours');
  expect(source.exams()).toHaveLength(5);
  expect(lines.join('\n')).toMatch(/ours\.yaml:\d+:\d+: minutes/);
});

it('checks the custom exams together with a single question', async () => {
  writeFileSync(
    join(folder, 'exams/ours.yaml'),
    JSON.stringify({ ...exam, tasks: [{ objective: '70-284.storage', items: 12 }] }),
  );
  expect(await run('items', '--keys-only', '--only', 'our-question', '--data', folder)).toMatch(
    /^2 Questions checked: 1[\s\S]*ours\.yaml[\s\S]*Allow at least 6 minutes/,
  );
});
