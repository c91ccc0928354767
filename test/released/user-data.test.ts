import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { parseYaml } from '#authoring';
import type { ExamEvidence } from '#exam';
import { replayRun } from '#released';
import { type SaveFile, saveToRecordedRun } from '#session';
import { readPlan } from '../../src/app/classroom/instructor/course/plan-file.ts';
import { parseAnswerHistory } from '../../src/app/platform/progress/answer-history.ts';
import { importStudyData } from '../../src/app/platform/progress/import-study-data.ts';
import { parseProgressFile } from '../../src/app/platform/progress/parse-progress-file.ts';
import { type ProgressFile, readStudyData } from '../../src/app/platform/progress/progress-file.ts';
import { parseReviewSchedule } from '../../src/app/platform/progress/review-schedule.ts';
import { createInMemoryStore } from '../../src/app/platform/store/key-value-store.ts';
import { parseRun, type RunRecord } from '../../src/app/platform/store/runs.ts';
import { readSeat } from '../../src/app/platform/store/stored-seat.ts';
import { parseExamRecord } from '../../src/app/study/exam/exam-record.ts';
import { hashQuestionBank, loadBankForRunningExam } from '../../src/app/study/exam/question-bank.ts';
import { runEvidenceCommand } from '../support/class/evidence-command.ts';
import { play } from '../support/class/solution.ts';
import { readFixture, readJsonFixture } from './fixtures.ts';
import { openSaveOrThrow } from './saved-runs.ts';
import type { ServerFixture } from './server-fixture.ts';

const center = readJsonFixture<ServerFixture>('11/center.json');

/** Opens a save, and checks that it keeps its level, time, commands and result. */
async function expectSaveToOpen(value: unknown) {
  const save = value as SaveFile;
  const session = await openSaveOrThrow(save);
  expect([session.level.id, session.frame().world.now]).toEqual([save.levelId, save.at]);
  expect(saveToRecordedRun(session.save()).entries).toEqual(saveToRecordedRun(save).entries);
  expect(session.report()).toMatchObject(save.report ?? { outcome: 'running' });
  return session;
}

async function expectRunToOpen(value: unknown) {
  const run = value as RunRecord;
  expect(run).toMatchObject(parseRun(run, run.levelId) ?? expect.fail());
  await expectSaveToOpen(run.save);
}

describe('a browser profile from release 265d97c9', () => {
  const profile = readJsonFixture<Record<string, object>>('11/browser.json');
  /** The check for each kind of record, by the first part of its key. */
  const checks: Record<string, (value: object, key: string) => unknown> = {
    run: expectRunToOpen,
    'exam-room': expectRunToOpen,
    async exam(value) {
      const record = parseExamRecord(value);
      expect(record).toMatchObject(value);
      if (record.running !== null)
        expect(hashQuestionBank(await loadBankForRunningExam(record.running))).toBe(record.running.bank);
    },
    evidence: async (value) => expect(await runEvidenceCommand(value)).toMatch(/^0 /),
    practice: (value) => expect(parseReviewSchedule(value)).toMatchObject(value),
    study: (value) => expect(parseAnswerHistory(value)).toMatchObject(value),
    async seat(value, key) {
      const store = createInMemoryStore();
      await store.write(key, value);
      const seat = await readSeat(store, center.class.pin);
      expect(seat).toMatchObject(value);
      await expectRunToOpen(seat?.run);
    },
  };

  it.each(Object.entries(profile))('opens %s', async (key, value) => {
    const check = checks[key.split(':')[0] ?? ''] ?? expect.fail();
    await check(value, key);
  });
});

it('a progress file from release 265d97c9 keeps its settings, progress, runs and study data', async () => {
  const file = readJsonFixture<ProgressFile>('11/progress.json');
  const parsed = parseProgressFile(file) ?? expect.fail();
  expect(parsed).toMatchObject(file);
  for (const run of parsed.runs) await expectRunToOpen(run);
  const store = createInMemoryStore();
  await importStudyData(store, parsed.study);
  expect(await readStudyData(store)).toMatchObject(file.study);
});

it('a class run that release 265d97c9 saved offline can be completed and verified', async () => {
  const session = await expectSaveToOpen(readJsonFixture('11/offline-save.json'));
  play(session, center.remaining.class);
  const replayed = await replayRun(session.level, session.seed, saveToRecordedRun(session.save()));
  expect(replayed.ok && replayed.value.report()).toMatchObject({ outcome: 'won' });
});

describe('a course archive from release 265d97c9', () => {
  const {
    'plan.yaml': plan,
    'results.xlsx': workbook,
    ...work
  } = unzipSync(readFixture('11/course-archive.zip'));

  it('has a plan that can be imported', () => {
    const file = parseYaml(strFromU8(plan ?? expect.fail()), 'plan.yaml', 'mixed');
    expect(readPlan(file, 'en')).toMatchObject({ ok: true, value: file.value });
  });

  it('has a workbook that names the trainees', () => {
    const parts = Object.values(unzipSync(workbook ?? expect.fail())).map((part) => strFromU8(part));
    expect(parts.join()).toMatch(/Anna.*Jörg/s);
  });

  it.each(Object.entries(work))('opens %s', async (_path, content) => {
    const file = JSON.parse(strFromU8(content)) as SaveFile | ExamEvidence;
    if (file.format === 'cluster-room-save') await expectSaveToOpen(file);
    else expect(await runEvidenceCommand(file, center.signingKey)).toMatch(/^0 /);
  });
});
