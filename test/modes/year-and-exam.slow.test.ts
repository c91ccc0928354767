import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadLevel } from 'virtual:levels';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { gradeRun, isPerformanceTask } from '#exam';
import { createSession, playYear, scriptedOperator, toYearLevelId } from '#session';
import { findPackageContent } from '../../src/cli/scorm-content.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { unclosedSolutionOf } from '../support/cases.ts';
import { labRunOf, play } from '../support/class/solution.ts';
import {
  questionBank,
  startSeededExam,
  startTestServer,
  type TestServer,
} from '../support/class/test-server.ts';
import {
  launch,
  MODES,
  POLL,
  playAsTrainee,
  playFaultyRun,
  playLevel,
  SEED,
  type SoloRun,
  setUpModes,
  toSolution,
} from '../support/play-modes.ts';
import { sample } from '../support/sample.ts';
import { getYearLevel, LAW_FIRM } from '../support/years.ts';

const getHost = setUpModes();

describe('a year in production', () => {
  const id = toYearLevelId(LAW_FIRM);
  let run: SoloRun;
  beforeAll(async () => {
    const level = getYearLevel(await loadLevel(LAW_FIRM));
    run = playLevel(level, toSolution(playYear(createSession({ level, seed: SEED }), scriptedOperator)));
  });

  it('solo', () => {
    expect(run.finished.report().medal).not.toBe('none');
  });

  const localModes = Object.entries(MODES).filter(([mode]) =>
    ['save and resume', 'export and import'].includes(mode),
  );
  it.each(localModes)('%s', (_mode, check) => check(run, getHost()));

  it('class', async () => {
    const { instructor } = getHost();
    const { pin } = await instructor.createClass({ levelId: id, level: undefined });
    const { token } = await instructor.request<{ token: string }>('POST', 'join', { pin, name: 'Anna' });
    expect(await playAsTrainee(getHost(), token, toSolution(run.finished))).toEqual(run.finished.report());
  });

  it('LTI', async () => {
    await playAsTrainee(getHost(), await launch(getHost(), id), toSolution(run.finished));
    await expect
      .poll(() => getHost().platform.scores.filter(({ link }) => link === id), POLL)
      .toMatchObject([{ scoreGiven: gradeRun(run.finished.report()) }]);
  });

  it('SCORM rejects it with a reason and a remedy, and omits it from a plan with a note', () => {
    const plan = join(getHost().folder, 'plan.yaml');
    writeFileSync(plan, `title: Clustering\nactivities:\n  - lab: ${LAW_FIRM}\n  - lab: ${id}\n`);
    expect(findPackageContent(plan)).toMatchObject({
      value: { levels: [LAW_FIRM], notes: [expect.stringContaining(`${id} is omitted`)] },
    });
    expect(findPackageContent(id)).toMatchObject({
      error: {
        message: expect.stringContaining(`${id} is a year`),
        remedy: expect.stringContaining('LTI'),
      },
    });
  });
});

describe('exam lab', () => {
  const bank = questionBank();
  let examServer: TestServer;
  /** Builds a question bank with a single one-lab exam, which has the same ID as the lab's level. */
  const createBank = (id: string) => {
    const labs = bank.rooms.filter(({ level }) => level === id);
    const tasks = [{ objective: labs[0]?.objectives[0] ?? '', items: 0, rooms: 1 }];
    return {
      ...bank,
      items: [],
      rooms: labs,
      exams: bank.exams.slice(0, 1).map((exam) => ({ ...exam, id, tasks })),
    };
  };
  beforeAll(async () => {
    examServer = await startTestServer({
      exams: {
        exams: () => [],
        getQuestionBank: createBank,
        level: getBuiltInLevel,
        validateQuestion: async () => null,
      },
    });
  });
  afterAll(() => examServer.close());

  const labIds = bank.rooms.map(({ level }) => level).filter((id) => !isPerformanceTask(id));

  it.each(sample(labIds, 4))('%s', async (id) => {
    const { pin } = await examServer.trainer.createExamSession({ examId: id });
    const candidate = await startSeededExam(examServer, pin, 'Anna');
    const level = candidate.seat?.paper?.levels[0] ?? expect.fail();
    // A case counts as completed even if the candidate leaves the incident open.
    await candidate.submitLabs((_, seed) =>
      labRunOf(play(createSession({ level, seed }), unclosedSolutionOf(getBuiltInLevel(id), seed))),
    );
    await candidate.act(0, { act: 'finish' });
    expect((await candidate.result()).evidence.result).toMatchObject({ points: 1000, rooms: { [id]: 100 } });
  });

  it.each(sample(labIds, 4, 2))('a faulty run of %s gets the same grade as from a script', async (id) => {
    const { pin } = await examServer.trainer.createExamSession({ examId: id });
    const candidate = await startSeededExam(examServer, pin, 'Anna');
    const level = candidate.seat?.paper?.levels[0] ?? expect.fail();
    let grade = Number.NaN;
    await candidate.submitLabs((_, seed) => {
      const script = playFaultyRun(id, seed);
      grade = gradeRun(script.report());
      return labRunOf(play(createSession({ level, seed }), toSolution(script)));
    });
    await candidate.act(0, { act: 'finish' });
    expect((await candidate.result()).evidence.result).toMatchObject({ rooms: { [id]: grade } });
  });
});
