import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createExamAttempt, getLevelWorth, isPerformanceTask, listPool } from '#exam';
import { listExamInteractions } from '#lms';
import { createSession } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { readReleasedBank } from '../../released/released-bank.ts';
import { runEvidenceCommand } from '../../support/class/evidence-command.ts';
import { labRunOf, solvedLab } from '../../support/class/solution.ts';
import {
  questionBank,
  startSeededExam,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';

const bank = questionBank();
const exams = bank.exams.filter(({ tasks }) => tasks.some(({ performanceTasks }) => performanceTasks));

it('includes performance tasks in the two long exams and the Server+ supplement', () =>
  expect(exams.map(({ id }) => id)).toEqual(['availability', 'exchange-clusters', 'server-plus']));

it.each(exams)('$id draws from pools that are at least three times as large', (exam) => {
  for (const { objective, performanceTasks = 0 } of exam.tasks)
    expect(listPool(bank.rooms, 'performanceTasks', objective).length).toBeGreaterThanOrEqual(
      3 * performanceTasks,
    );
});

describe.each(exams.filter(({ tasks }) => tasks.some(({ rooms }) => rooms > 0)))('$id', (exam) => {
  it('draws three different tasks after the questions, and never draws a task as a lab', () => {
    for (let seed = 0; seed < 200; seed++) {
      const last = createExamAttempt(exam, bank, seed).tasks.slice(-6);
      const kinds = last.map(({ kind, id }) => (kind === 'room' && isPerformanceTask(id) ? 'task' : kind));
      expect(kinds).toEqual(['item', 'task', 'task', 'task', 'room', 'room']);
      expect(new Set(last.map(({ id }) => id)).size).toBe(6);
    }
  });

  it('draws the same form for an exam from release 8a3d0fce, even if the bank has tasks', async () => {
    const old = await readReleasedBank('8a3d0fce');
    const oldExam = old.exams.find(({ id }) => id === exam.id) ?? expect.fail();
    const rooms = [...old.rooms, ...bank.rooms.filter(({ level }) => isPerformanceTask(level))];
    expect(createExamAttempt(oldExam, { ...old, rooms }, 5)).toEqual(createExamAttempt(oldExam, old, 5));
  });
});

describe('hosted exam', () => {
  let server: TestServer;
  beforeAll(async () => {
    server = await startTestServer();
  });
  afterAll(() => server.close());

  it('delivers and grades the Server+ questions and rack tasks', async () => {
    const { pin } = await server.trainer.createExamSession({ examId: 'server-plus' });
    const anna = await startSeededExam(server, pin, 'Anna');
    expect(anna.seat?.paper?.levels.map(({ task }) => task?.rack)).toEqual([true, true]);
    await anna.answerAll(0, bank.items);
    await anna.submitLabs((levelId, seed) => solvedLab(getBuiltInLevel(levelId), seed));
    await anna.act(0, { act: 'finish' });
    const { evidence } = await anna.result();
    expect(evidence.result.points).toBe(1000);
    expect(await runEvidenceCommand(evidence, server.url)).toMatch(/^0 /);
  });

  it('reveals the solutions of skipped tasks only with the result', async () => {
    const { pin } = await server.trainer.createExamSession({ examId: 'server-plus' });
    const anna = await startSeededExam(server, pin, 'Anna');
    const { levels } = anna.seat?.paper ?? expect.fail();
    expect(levels.map(({ texts }) => texts['en']?.lessons)).toEqual([[], []]);
    await anna.act(0, { act: 'finish' });
    const { skippedTasks } = await anna.result();
    expect(new Set(skippedTasks.map(({ texts }) => texts))).toEqual(
      new Set(levels.map(({ id }) => getBuiltInLevel(id).texts)),
    );
  });

  it('grades tasks on the server, keeps the grades when it regrades, and signs verifiable evidence', async () => {
    const { id, pin } = await server.trainer.createExamSession({ examId: 'exchange-clusters' });
    const anna = await startSeededExam(server, pin, 'Anna');
    const { tasks } = anna.seat?.paper?.sitting ?? expect.fail();
    const [first = '', second = '', untouched = ''] = tasks.map((task) => task.id).filter(isPerformanceTask);
    await anna.submitLabs((levelId, seed) => {
      const level = getBuiltInLevel(levelId);
      return [first, second].includes(levelId)
        ? solvedLab(level, seed)
        : labRunOf(createSession({ level, seed }));
    });
    await anna.act(0, { act: 'finish' });
    const { evidence, items } = await anna.result();
    const grades = { [first]: 100, [second]: 100, [untouched]: 0 };
    // Two tasks are worth 4 of 46 points, and 65% of the points scale to 700.
    expect(evidence.result).toMatchObject({ points: 93, rooms: grades });
    expect(await runEvidenceCommand(evidence, server.url)).toMatch(/^0 [\s\S]*3 performance tasks, 2 labs/);

    const exam = exams[1] ?? expect.fail();
    expect(getLevelWorth({ ...exam, performanceTaskWorth: 3 }, first)).toBe(3);
    expect(listExamInteractions('2004', evidence, exam, items)).toContainEqual(
      expect.objectContaining({ id: first, weighting: '2', result: '1.00', description: 'Performance task' }),
    );

    await server.trainer.request('POST', `trainer/exams/${id}/withdrawn`, {
      task: untouched,
      why: 'Unclear.',
    });
    const regraded = (await anna.result()).evidence;
    expect(regraded.result).toMatchObject({ points: 97, rooms: grades });
    expect(await runEvidenceCommand(regraded, server.url)).toMatch(/^0 /);
  });
});
