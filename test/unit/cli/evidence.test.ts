import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import {
  applyExamAction,
  canRegradeWithBank,
  createExamAttempt,
  createExamEvidence,
  type ExamAttempt,
  type ExamEvidence,
  type GradableRunReport,
  gradeExam,
} from '#exam';
import { ms } from '#kernel';
import { findArchivedQuestionBank, openAnySave } from '#released';
import { createSession, runScript, type Session } from '#session';
import { runSimCli } from '../../../src/cli/run.ts';
import { loadLevel } from '../../../src/courseware/load-level.ts';
import { readQuestionBank } from '../../../src/courseware/questions/read-question-bank.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { readFixture } from '../../released/fixtures.ts';

const folder = mkdtempSync(join(tmpdir(), 'evidence-'));
afterAll(() => rmSync(folder, { recursive: true }));

const questionBank = readQuestionBank();
const exam = questionBank.exams.find(({ id }) => id === 'exchange-clusters') ?? expect.fail();

const drawn = createExamAttempt(exam, questionBank, 3);
const firstLab = drawn.tasks.length - 2;

/** An exam attempt in which only the first lab was played. */
const sitting: ExamAttempt = [
  { act: 'goTo', task: firstLab } as const,
  { act: 'beginRoom' } as const,
  { act: 'endRoom' } as const,
  { act: 'finish' } as const,
].reduce((now, act, index) => applyExamAction(now, act, index * 60_000), drawn);
const lab = sitting.tasks[firstLab] ?? expect.fail();
const seed = lab.kind === 'room' ? lab.seed : 0;

/** Plays the lab's reference solution as the specified actor. */
function playSolution(actor: 'script' | 'trainee:1'): Session {
  const level = loadLevel(lab.id);
  if (!level.ok) return expect.fail();
  const scripted = createSession({ level: level.value, seed });
  runScript(scripted, level.value.reference, level.value.setup.deadlineMs);
  if (actor === 'script') return scripted;
  const session = createSession({ level: level.value, seed });
  for (const { at, command } of scripted.log()) {
    session.advanceTo(at);
    session.submit(command, actor);
  }
  session.advanceTo(ms(level.value.setup.deadlineMs));
  return session;
}

function evidenceOf(save: unknown, report: GradableRunReport): ExamEvidence {
  const result = gradeExam(exam, sitting, questionBank, new Map([[lab.id, report]]));
  return createExamEvidence(exam, questionBank, {
    begunAt: 1,
    finishedAt: 2,
    sitting,
    rooms: { [lab.id]: save },
    result,
  });
}

async function runEvidenceCommand(text: string): Promise<string> {
  const lines: string[] = [];
  const output = { line: (line: string) => lines.push(line), error: (line: string) => lines.push(line) };
  writeFileSync(join(folder, 'exam.json'), text);
  const code = await runSimCli(['evidence', join(folder, 'exam.json')], output);
  return `${code} ${lines.join('\n')}`;
}

it('grades a completed lab by its medal, but only if a trainee completed it', async () => {
  const own = playSolution('trainee:1');
  const evidence = evidenceOf(own.save(), own.report());
  expect(evidence.result.rooms[lab.id]).toBe(100);
  expect(await runEvidenceCommand(JSON.stringify(evidence))).toMatch(/^0 [\s\S]*Verification succeeded/);
  const scripted = playSolution('script');
  const output = await runEvidenceCommand(JSON.stringify(evidenceOf(scripted.save(), scripted.report())));
  expect(output).toMatch(/^1 [\s\S]*actions that the candidate did not perform/);
});

it('replays a lab with the variant that its seed selects', async () => {
  const [level] = questionBank.rooms.filter(({ level: id }) => id === '26-another-colleague');
  const known = getBuiltInLevel(level?.level ?? '');
  expect(known.twists).toBeDefined();
  const session = createSession({ level: known, seed });
  session.advanceTo(ms(600_000));
  const tasks = sitting.tasks.map((task) => (task === lab ? { ...task, id: known.id } : task));
  const content = {
    begunAt: 1,
    finishedAt: 2,
    sitting: { ...sitting, tasks },
    rooms: { [known.id]: session.save() },
  };
  const result = gradeExam(exam, { tasks }, questionBank, new Map([[known.id, session.report()]]));
  const old = { ...questionBank, rooms: [] };
  const output = await runEvidenceCommand(
    JSON.stringify(createExamEvidence(exam, old, { ...content, result })),
  );
  expect(output).toMatch(/^0 [\s\S]*Verification succeeded/);
});

it("grades a lab from an earlier release under that release's rules", async () => {
  const save = readFixture('9/04-first-virtual-server.end.json').toString();
  const opened = await openAnySave(save, () => null);
  const session = opened.ok ? opened.value : expect.fail();
  const releasedLab = { id: session.level.id, seed: session.seed };
  const tasks = sitting.tasks.map((task) =>
    task.kind === 'room' && task.id === lab.id ? { ...task, ...releasedLab } : task,
  );
  const old = { ...questionBank, rooms: [] };
  const content = {
    begunAt: 1,
    finishedAt: 2,
    sitting: { ...sitting, tasks },
    rooms: { [releasedLab.id]: JSON.parse(save) },
  };
  const result = gradeExam(exam, { tasks }, questionBank, new Map([[releasedLab.id, session.report()]]));
  const output = await runEvidenceCommand(
    JSON.stringify(createExamEvidence(exam, old, { ...content, result })),
  );
  expect(result.rooms[releasedLab.id]).toBeGreaterThanOrEqual(70);
  expect(output).toMatch(/^0 [\s\S]*task selection was not verified[\s\S]*Played with rules version 9/);
});

it('verifies the task selection with the bank of the draw, even if the current bank has the same keys', async () => {
  // Only a released bank that includes its retired questions has more questions than the current one.
  const bank =
    (await findArchivedQuestionBank(({ items }) => items.length > questionBank.items.length)) ??
    expect.fail();
  const planning = bank.exams.find(({ id }) => id === 'planning') ?? expect.fail();
  const evidence = Array.from({ length: 30 }, (_, seed) => {
    const sitting = applyExamAction(createExamAttempt(planning, bank, seed), { act: 'finish' }, 0);
    const result = gradeExam(planning, sitting, bank, new Map());
    return createExamEvidence(planning, bank, { begunAt: 1, finishedAt: 2, sitting, rooms: {}, result });
  }).find((one) => canRegradeWithBank(one, questionBank));
  const output = await runEvidenceCommand(JSON.stringify(evidence));
  expect(output).toMatch(/^0 /);
  expect(output).not.toContain('task selection was not verified');
});

it('rejects an invalid evidence file and explains why', async () => {
  expect(await runEvidenceCommand('{')).toMatch(/^2 .*not valid JSON/);
  expect(await runEvidenceCommand('{}')).toMatch(/^2 .*not a valid evidence file/);
  expect(await runEvidenceCommand('['.repeat(200))).toMatch(/^2 /);
  const evidence = evidenceOf({}, { medal: 'none', objectives: [] });
  expect(await runEvidenceCommand(JSON.stringify({ ...evidence, finishedAt: 3 }))).toMatch(/^2 .*damaged/);
});
