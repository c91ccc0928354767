import { expect } from 'vitest';
import {
  getOutcome,
  type SaveFile,
  type SaveFileV1,
  type Session,
  saveToRecordedRun,
  sessionToRecordedRun,
} from '#session';
import { openSaveOrThrow } from './saved-runs.ts';

/** Opens a save, and checks that it keeps its level, time, commands and result. */
export async function expectSaveToOpen(value: unknown, outcome?: 'won'): Promise<Session> {
  const save = value as SaveFile | SaveFileV1;
  const session = await openSaveOrThrow(save);
  const { world } = session.frame();
  expect([session.level.id, world.now]).toEqual([save.levelId, save.at]);
  if (outcome !== undefined) expect(getOutcome(session)).toBe(outcome);
  // A version 1 save has no report, and its log ends with the migration.
  if (save.version === 1) return session;
  expect(sessionToRecordedRun(session).entries).toEqual(saveToRecordedRun(save).entries);
  if (save.report === null) expect(world.goal.outcome).toBe('running');
  else expect(session.report()).toMatchObject(save.report);
  return session;
}
