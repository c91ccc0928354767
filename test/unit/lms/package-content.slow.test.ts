import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readLearningModules } from '#courseware';
import { formatLevelError } from '#courseware/errors';
import { selectSteps } from '../../../src/app/platform/progress/learning-path.ts';
import { findPackageContent } from '../../../src/cli/scorm-content.ts';

const folder = mkdtempSync(join(tmpdir(), 'scorm-plan-'));
afterAll(() => rmSync(folder, { recursive: true }));

function readPlan(text: string | Uint8Array) {
  const path = join(folder, 'my plan.yaml');
  writeFileSync(path, text);
  return findPackageContent(path);
}

it('packages every built-in plan and module with steps that the game has', () => {
  const plans = readdirSync('courses').map((name) => basename(name, '.yaml'));
  for (const id of [...plans, ...readLearningModules().map((module) => module.id)]) {
    const content = findPackageContent(id);
    const { outline, levels } = content.ok ? content.value : expect.fail(JSON.stringify(content.error));
    const steps = selectSteps(outline?.steps ?? []);
    expect(steps.map((step) => step.id)).toEqual(outline?.steps);
    expect(steps.filter(({ kind }) => kind === 'lab').map((step) => step.id)).toEqual(levels);
  }
});

it("keeps a plan's order, weights and lab options, and names what it omits", () => {
  const content = readPlan(`
title: { en: Workshop, de: Schulung }
rule: first
activities:
  - { lab: 27-not-arrived, weight: 3, answerHint: false, realTime: true, introduction: quorum }
  - { lab: 00-first-five-minutes, weight: 0, lesson: [{ minute: 1, say: { en: Hello } }] }
  - { quiz: Storage, topics: [70-284.storage], questions: 8, minutes: 10 }
  - { exam: clusters-in-brief }
`);
  expect(content.ok && content.value).toMatchObject({
    id: 'my-plan',
    outline: {
      titles: { en: 'Workshop', de: 'Schulung' },
      steps: ['quorum/introduction', '27-not-arrived', '00-first-five-minutes'],
      labs: {
        '27-not-arrived': { weight: 3, answerHint: false, realTime: true, attempts: 1 },
        '00-first-five-minutes': { weight: 0 },
      },
    },
    notes: [/faults and messages/, /quiz "Storage"/, /scorm clusters-in-brief/].map((text) =>
      expect.stringMatching(text),
    ),
  });
});

it('accepts a title that is given in only one language', () => {
  const content = readPlan('title: { de: Schulung }\nactivities: [{ lab: 27-not-arrived }]');
  expect(content.ok && content.value.titles).toEqual({ en: 'Schulung', de: 'Schulung' });
});

it('rejects a misspelled top-level key instead of using the default grading', () => {
  const content = readPlan('title: Plan\nRule: first\nactivities: [{ lab: 27-not-arrived }]');
  expect(content).toMatchObject({ ok: false, error: [{ line: 2 }] });
});

it.each([
  ['{ lab: 27-not-arrived, lesson: [{ minute: 1, sya: Hello }] }', [{ line: 3 }]],
  ['{ exam: clusters-in-brief, wieght: 2 }', [{ line: 3 }]],
  ['{ lab: no-such-level }', [{ line: 3 }]],
  ['{ lab: 27-not-arrived, hnts: false }', [{ line: 3 }]],
  ['{ exam: clusters-in-brief }', { message: expect.stringContaining('no graded lab') }],
])('rejects a plan with only %s', (activity, error) => {
  expect(readPlan(`title: Plan\nactivities:\n  - ${activity}\n`)).toMatchObject({ ok: false, error });
});

const ONE_LAB = 'activities:\n  - lab: 01-first-cluster\n';

function describeErrors(text: string): string {
  const content = readPlan(text);
  return content.ok || 'message' in content.error ? '' : content.error.map(formatLevelError).join('\n');
}

it('reads a plan in Windows-1252 with its accents', () => {
  const content = readPlan(Buffer.from(`title: Première journée\n${ONE_LAB}`, 'latin1'));
  expect(content).toMatchObject({ value: { titles: { en: 'Première journée' }, warnings: [] } });
});

it('warns about a # that cuts off a value', () => {
  expect(readPlan(`title: Class #2 workshop\n${ONE_LAB}`)).toMatchObject({
    value: { warnings: [{ code: 'yaml.comment', line: 1, params: { lost: '#2 workshop' } }] },
  });
  expect(describeErrors(`title: #2\n${ONE_LAB}`)).toContain('"#2" is interpreted as a comment');
});

it.each([
  ['weight: 1,5', 'decimal separator: 1.5.'],
  ['weight: 0,125', 'decimal separator: 0.125.'],
  ['weight: 50%', 'without a unit'],
  ['attempts: 1,5', 'whole number'],
])('explains how to write %s', (line, remedy) => {
  expect(describeErrors(`title: Plan\n${ONE_LAB}    ${line}\n`)).toContain(remedy);
});
