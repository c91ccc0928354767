import { stock } from 'virtual:items';
import { loadLevel } from 'virtual:levels';
import { expect, vi } from 'vitest';
import { createExamAttempt, createExamEvidence, formatCertificateNumber, gradeExam } from '#exam';
import { createSession, getOutcome, restoreSessionFromLog, runScript } from '#session';
import { exportAllData } from '../../src/app/game/saves/user-data.ts';
import type { AppServices } from '../../src/app/platform/services.ts';
import type { RunRecord } from '../../src/app/platform/store/runs.ts';

export const LEVEL_ID = '04-first-virtual-server';
export const EXAM_ID = 'clusters-in-brief';

/** Returns the text of the file that **Export progress** downloads. Needs `stubBrowser`. */
export async function exportText(services: AppServices): Promise<string> {
  Object.assign(document, { createElement: () => ({ click() {} }) });
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:');
  await exportAllData(services);
  const [blob] = createUrl.mock.lastCall ?? expect.fail('Nothing was downloaded');
  createUrl.mockRestore();
  return (blob as Blob).text();
}

export async function importText(services: AppServices, text: string) {
  // The router reads `location` when it is imported.
  const { importSaveOrProgress } = await import('../../src/app/game/saves/import-file.ts');
  return importSaveOrProgress(text, services);
}

/** Returns everything in the store, as it would be after a JSON round trip. */
export async function readStore({ storage }: AppServices): Promise<Record<string, unknown>> {
  const entries = await Promise.all(
    (await storage.keys()).map(async (key) => [key, await storage.read(key)]),
  );
  return JSON.parse(JSON.stringify(Object.fromEntries(entries)));
}

/** Plays the first steps of the level's solution, or all of it. */
export async function playRun(updatedAt: number, steps?: number, seed = 7): Promise<RunRecord> {
  const solved = createSession({ level: await loadLevel(LEVEL_ID), seed });
  const { level } = solved;
  runScript(solved, level.reference, level.horizonMs);
  const log = solved.log().slice(0, steps);
  const session =
    steps === undefined ? solved : restoreSessionFromLog(level, seed, log, log.at(-1)?.at ?? expect.fail());
  const outcome = getOutcome(session);
  return { version: 1, levelId: LEVEL_ID, save: session.save(), outcome, hints: {}, joined: [], updatedAt };
}

const exam = stock.exams.find(({ id }) => id === EXAM_ID) ?? expect.fail();

/** Returns the exam's record during the attempt that started at `begunAt`, which is also its seed. */
export const startExam = (begunAt: number, usedMs = 0) => ({
  version: 1,
  begun: [begunAt],
  running: { sitting: createExamAttempt(exam, stock, begunAt), usedMs, seenAt: begunAt + usedMs },
  past: [],
});

/** Returns the evidence and the exam's record after that attempt has ended. */
export function finishExam(begunAt: number, usedMs = 60_000) {
  const sitting = { ...createExamAttempt(exam, stock, begunAt), finishedAt: usedMs };
  const result = gradeExam(exam, sitting, stock, new Map());
  const finishedAt = begunAt + usedMs;
  const evidence = createExamEvidence(exam, stock, { begunAt, finishedAt, sitting, rooms: {}, result });
  const number = formatCertificateNumber(evidence);
  const past = [{ number, finishedAt, points: result.points, isPassed: result.isPassed }];
  return {
    evidence,
    key: `evidence:${number}`,
    record: { version: 1, begun: [begunAt], running: null, past },
  };
}
