import { expect, it } from 'vitest';
import { simVersion } from '#domain';
import type { LabRun } from '#exam';
import { createSession, runScript } from '#session';
import { stripSolutionAndHints } from '../../../src/server/exam/exam-content.ts';
import { replayExamLab } from '../../../src/server/verifier/replay-exam-lab.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

const SEED = 7;

/** Plays the reference solution in the stripped-down level that a candidate receives. */
function playSolution(levelId: string): LabRun {
  const level = getBuiltInLevel(levelId);
  const scripted = createSession({ level, seed: SEED });
  runScript(scripted, scripted.level.reference, level.setup.deadlineMs);
  const session = createSession({ level: stripSolutionAndHints(level), seed: SEED });
  for (const { at, command } of scripted.log()) {
    session.advanceTo(at);
    session.submit(command);
  }
  session.advanceTo(scripted.frame().world.now);
  return { simVersion, entries: session.log(), now: session.frame().world.now, hash: session.hash() };
}

it.each(['06-somebody-elses-cluster', '26-another-colleague'])(
  'a run of %s with help removed earns gold when replayed against the full level',
  async (id) => {
    const result = await replayExamLab(getBuiltInLevel(id), SEED, playSolution(id));
    expect(result).toMatchObject({ ok: true, report: { medal: 'gold' } });
  },
);

it('a level sent during an exam contains no solution or hints', () => {
  const level = getBuiltInLevel('26-another-colleague');
  const sent = stripSolutionAndHints(level);
  expect([sent.reference, sent.coach, sent.hash]).toEqual([[], undefined, level.hash]);
  const texts = Object.values(sent.texts);
  expect(texts.flatMap(({ objectives }) => Object.values(objectives)).flatMap(({ hints }) => hints)).toEqual(
    [],
  );
  expect(texts.map(({ lessons, twists }) => [lessons, twists])).toEqual(texts.map(() => [[], undefined]));
});

it('a run fails verification if its hash is wrong or its time is unbounded', async () => {
  const id = '06-somebody-elses-cluster';
  const run = { entries: [], now: 60_000, hash: '0'.repeat(16) };
  expect(await replayExamLab(getBuiltInLevel(id), SEED, run)).toEqual({
    ok: false,
    doubt: { seq: null, why: 'hash' },
  });
  const endless = { ...run, now: Number.MAX_SAFE_INTEGER };
  expect(await replayExamLab(getBuiltInLevel(id), SEED, endless)).toEqual({
    ok: false,
    doubt: { seq: null, why: 'time' },
  });
});
