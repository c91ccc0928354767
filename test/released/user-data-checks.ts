import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { parseYaml } from '#authoring';
import { readPlan } from '#classroom';
import type { ExamEvidence } from '#exam';
import { replayRun } from '#released';
import { createSession, type SaveFile, saveToRecordedRun } from '#session';
import { listSubmittedDesigns } from '../../src/app/challenge/results/submitted-designs.ts';
import { loadCustomLevel } from '../../src/app/game/custom-levels/load-custom-level.ts';
import { readStoredScores } from '../../src/app/game/design-scores/stored-design-scores.ts';
import { INSTRUCTOR_TOKEN_KEY } from '../../src/app/platform/api/instructor-token.ts';
import { parseAnswerHistory } from '../../src/app/platform/progress/answer-history.ts';
import { FINDING_HISTORY_KEY, parseFindingHistory } from '../../src/app/platform/progress/finding-history.ts';
import { findRoutePosition } from '../../src/app/platform/progress/learning-routes.ts';
import { mergeStudyRecords } from '../../src/app/platform/progress/merge-records.ts';
import { parseProgressFile } from '../../src/app/platform/progress/parse-progress-file.ts';
import { type Progress, parseProgress } from '../../src/app/platform/progress/progress.ts';
import { type ProgressFile, readProgressFile } from '../../src/app/platform/progress/progress-file.ts';
import { ASSESSMENTS_KEY, parseAssessments } from '../../src/app/platform/progress/quiz.ts';
import { parseReviewSchedule } from '../../src/app/platform/progress/review-schedule.ts';
import { parseCustomLevelIndex } from '../../src/app/platform/store/custom-level-index.ts';
import { createInMemoryStore, type KeyValueStore } from '../../src/app/platform/store/key-value-store.ts';
import { parseRun, type RunRecord } from '../../src/app/platform/store/runs.ts';
import { readSandboxOrigin } from '../../src/app/platform/store/sandbox-origin.ts';
import { findKeyRule } from '../../src/app/platform/store/store-keys.ts';
import { readSeat } from '../../src/app/platform/store/stored-seat.ts';
import { parseExamRecord } from '../../src/app/study/exam/exam-record.ts';
import { hashQuestionBank, loadBankForRunningExam } from '../../src/app/study/exam/question-bank.ts';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { runEvidenceCommand, runSimOnFile } from '../support/class/evidence-command.ts';
import { play, solutionOf } from '../support/class/solution.ts';
import { expectSaveToOpen } from './expect-save.ts';
import type { ServerFixture } from './fixture-types.ts';
import { listVersionsWith, readFixture, readJsonFixture } from './fixtures.ts';
import { readReleasedBank } from './released-bank.ts';
import { isRecordedVersion } from './saved-runs.ts';

const readCenter = (release: string) => readJsonFixture<ServerFixture>(`${release}/center.json`);

const studyParsers: Readonly<Record<string, (value: unknown) => unknown>> = {
  'study:history': parseAnswerHistory,
  [ASSESSMENTS_KEY]: parseAssessments,
  [FINDING_HISTORY_KEY]: parseFindingHistory,
};

/** The route and next step of each early profile. From rules version 12, all profiles are at the same step. */
const POSITIONS: Readonly<Record<string, readonly string[]>> = {
  9: ['exchange-track', '01-first-cluster'],
  10: ['core', '00-first-five-minutes'],
  11: ['core', '00-first-five-minutes'],
};

async function storeWith(key: string, value: unknown): Promise<KeyValueStore> {
  const store = createInMemoryStore();
  await store.write(key, value);
  return store;
}

async function expectRunToOpen(value: unknown) {
  const run = value as RunRecord;
  expect(run).toMatchObject(parseRun(run, run.levelId) ?? expect.fail());
  await expectSaveToOpen(run.save);
}

/** Checks what these releases stored in a browser, and the files that users exported from them. */
export function checkUserData(versions: readonly string[]): void {
  checkBrowserProfiles(versions);
  checkExportedFiles(versions);
  checkCourseArchives(versions);
}

function checkBrowserProfiles(versions: readonly string[]): void {
  describe.each(versions.filter(isRecordedVersion))('a browser profile from rules version %s', (release) => {
    const profile = readJsonFixture<Record<string, object>>(`${release}/browser.json`);
    /** The check for each kind of record, by the first part of its key. */
    const checks: Record<string, (value: object, key: string) => unknown> = {
      run: expectRunToOpen,
      'exam-room': expectRunToOpen,
      async exam(value) {
        const record = parseExamRecord(value);
        expect(record).toMatchObject(value);
        if (record.running === null) return;
        // Release 8a3d0fce did not store the digest of its bank.
        const { bank = hashQuestionBank(await readReleasedBank('8a3d0fce')) } = record.running;
        expect(hashQuestionBank(await loadBankForRunningExam(record.running))).toBe(bank);
      },
      evidence: async (value) => expect(await runEvidenceCommand(value)).toMatch(/^0 /),
      practice: (value) => expect(parseReviewSchedule(value)).toMatchObject(value),
      study: (value, key) => expect(studyParsers[key]?.(value)).toMatchObject(value),
      progress: (value) => expect(parseProgress(value)).toMatchObject(value),
      'own-levels': (value) => expect(parseCustomLevelIndex(value)).toEqual(value),
      async level(value, key) {
        const level = await loadCustomLevel(await storeWith(key, value), key.slice('level:'.length));
        const solved = play(createSession({ level, seed: 1 }), solutionOf(level, 1));
        expect(solved.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
      },
      async 'submitted-design'(value, key) {
        const store = await storeWith(key, value);
        const offers = listBuiltInLevelIds().map((id) =>
          listSubmittedDesigns(store, { id, hash: 'current' }),
        );
        expect((await Promise.all(offers)).flat()).toEqual([value]);
      },
      // The scores are a cache that only the build that computed them uses.
      async 'design-scores'(value, key) {
        const [[design = ''] = []] = (value as { entries: string[][] }).entries;
        expect(await readStoredScores(await storeWith(key, value), design)).toBeUndefined();
      },
      'sandbox-origin': async (value, key) =>
        expect(await readSandboxOrigin(await storeWith(key, value))).toBe(value),
      trainer: (_, key) => expect(key).toBe(INSTRUCTOR_TOKEN_KEY),
      async seat(value, key) {
        const seat = await readSeat(await storeWith(key, value), readCenter(release).class.pin);
        expect(seat).toMatchObject(value);
        await expectRunToOpen(seat?.run);
      },
    };

    it('keeps its medals, and its route and next step', () => {
      const stored = profile['progress'] as Progress | undefined;
      const progress = parseProgress(stored);
      const listMedals = (from?: Progress) =>
        Object.entries(from?.levels ?? {}).map(([id, { medal }]) => [id, medal]);
      expect(listMedals(progress)).toEqual(listMedals(stored));
      const { route, next } = findRoutePosition(progress);
      expect([route.linkId, next?.id]).toEqual(
        POSITIONS[release] ?? ['exchange-track', 'hardware/introduction'],
      );
    });

    it.each(Object.entries(profile))('opens %s', async (key, value) => {
      const check = checks[key.split(':')[0] ?? ''] ?? expect.fail();
      await check(value, key);
      expect(findKeyRule(key)).not.toBeNull();
    });
  });
}

function checkExportedFiles(versions: readonly string[]): void {
  it.each(versions.filter(isRecordedVersion))(
    'a progress file from rules version %s keeps all of its data',
    async (release) => {
      const file = readJsonFixture<ProgressFile & { createdWith?: string }>(`${release}/progress.json`);
      const parsed = parseProgressFile(file) ?? expect.fail();
      // The label describes the file, and is not imported.
      const { createdWith: _, ...data } = file;
      expect(parsed).toMatchObject(data);
      for (const run of parsed.runs) await expectRunToOpen(run);
      const store = createInMemoryStore();
      await mergeStudyRecords(store, parsed.study);
      expect((await readProgressFile(store)).study).toMatchObject(file.study ?? {});
    },
  );

  it.each(versions.filter(isRecordedVersion))(
    'an offline class run from rules version %s can be completed',
    async (release) => {
      const session = await expectSaveToOpen(readJsonFixture(`${release}/offline-save.json`));
      play(session, readCenter(release).remaining.class);
      const replayed = await replayRun(session.level, session.seed, saveToRecordedRun(session.save()));
      expect(replayed.ok && replayed.value.report()).toMatchObject({ outcome: 'won' });
    },
  );

  it.each(listVersionsWith('problem-report.json', versions))(
    'a problem report from rules version %s replays',
    async (release) => {
      const report = readJsonFixture<{ product: string; run: { save: SaveFile } }>(
        `${release}/problem-report.json`,
      );
      const session = await expectSaveToOpen(report.run.save);
      const { text } = await runSimOnFile('replay', report, '--json');
      expect(JSON.parse(text)).toMatchObject({ hash: session.hash(), problem: { product: report.product } });
    },
  );

  describe.each(versions.filter(isRecordedVersion))('evidence from rules version %s', (release) => {
    it.each(['signed', 'unsigned', 'continued'])('is valid if it is %s', async (name) => {
      const key = name === 'signed' ? readCenter(release).signingKey : undefined;
      expect(await runEvidenceCommand(readJsonFixture(`${release}/evidence-${name}.json`), key)).toMatch(
        /^0 /,
      );
    });
  });
}

function checkCourseArchives(versions: readonly string[]): void {
  describe.each(listVersionsWith('course-archive.zip', versions))(
    'a course archive from rules version %s',
    (release) => {
      // The upgrade tests load the records into a server.
      const {
        'plan.yaml': plan,
        'results.xlsx': workbook,
        'records.json': _,
        ...work
      } = unzipSync(readFixture(`${release}/course-archive.zip`));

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
        else expect(await runEvidenceCommand(file, readCenter(release).signingKey)).toMatch(/^0 /);
      });
    },
  );
}
