/* Simulates browser clients after an upgrade. The upgrade test calls these functions in the next release. */
import type { HeldSeat } from '#exam';
import type { Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { openAnySave, replayRun } from '#released';
import { createSession, recordRun, type SaveFile, type Session } from '#session';
import { runFrom } from '../../src/app/hosted-exam/run-from.ts';
import { levelCalled } from '../levels/support.ts';
import { DeskClient, type StoredSeat } from '../support/class/desk-client.ts';
import { evidenceVerdict } from '../support/class/evidence-verdict.ts';
import { play, type Solution, solutionOf } from '../support/class/solution.ts';
import { Trainer } from '../support/class/trainer.ts';
import { until } from '../support/class/trial.ts';
import type { Center } from './center.ts';
import { jsonFixture } from './fixtures.ts';
import { playRest, savedLevels } from './saved-runs.ts';

function unwrap(opened: Result<Session, unknown>): Session {
  if (!opened.ok) throw new Error(JSON.stringify(opened.error));
  return opened.value;
}

const open = async (save: unknown) => unwrap(await openAnySave(JSON.stringify(save), levelCalled));
const toTheEnd = ({ entries, endMs }: Solution): Solution => ({ entries, endMs: endMs + 3_600_000 });

/**
 * Returns, for each level, the finished save's report and the medal earned by completing the unfinished save.
 */
export async function resumeSaves() {
  const results = [];
  for (const id of savedLevels('10')) {
    // Save and reopen the run to check that the migrated save loses no data.
    const reopen = async (name: string) => open((await open(jsonFixture(`10/${id}.${name}.json`))).save());
    const running = await reopen('middle');
    playRest(running, '10', id);
    results.push({
      id,
      report: (await reopen('end')).report(),
      medal: running.report().medal,
      levelHash: running.level.hash,
    });
  }
  return results;
}

/** Plays a released level from the start to show the effect of the simulated release's changes. */
export function playNewRun(id: string) {
  const { level, seed } = jsonFixture<SaveFile>(`10/${id}.end.json`);
  return {
    ...play(createSession({ level, seed }), solutionOf(level, seed)).report(),
    levelHash: levelCalled(id).hash,
  };
}

/**
 * Resumes a class. One trainee continues on a different computer, one continues from a save with unsynced
 * work, and the other two reconnect.
 */
export async function resumeClass(url: string, { tokens, remaining }: Center): Promise<void> {
  const fromServer = async (stored: StoredSeat) =>
    unwrap(await replayRun(stored.level, stored.seat.seed, stored));
  const fromSave = () => open(jsonFixture('10/offline-save.json'));
  for (const name of ['Running', 'Offline', 'Finished', 'Faulted']) {
    const memory = { orders: [], have: 0, restarts: name === 'Faulted' ? 1 : 0 };
    const client = await DeskClient.open(
      url,
      tokens[name] ?? '',
      memory,
      name === 'Offline' ? fromSave : fromServer,
    );
    await until(() => client.desk.memory().have === 1, 'the instructor command');
    if (name === 'Faulted') client.work(1000);
    else client.play(toTheEnd(remaining.class));
    await until(() => client.isAllKept(), 'the log to sync');
    client.close();
  }
}

export async function resumeExam(url: string, { tokens, remaining }: Center): Promise<void> {
  const client = new Trainer(url).takeToken(tokens['Working'] ?? '');
  const { paper, rooms, acts } = await client.ask<HeldSeat<CompiledLevel>>('GET', 'exam');
  const [task, level] = [paper?.sitting.tasks.at(-1), paper?.levels.at(-1)];
  const run = rooms[task?.id ?? ''];
  if (task?.kind !== 'room' || level === undefined || run === undefined)
    throw new Error('The lab is missing');
  const session = play(await open((await runFrom(level, task.seed, run))?.save), toTheEnd(remaining.lab));
  await client.ask('POST', 'exam/news', {
    from: acts.length,
    acts: [{ at: 4000, act: { act: 'finish' } }],
    rooms: { [task.id]: recordRun(session.save()) },
  });
}

export const verifyEvidence = (files: readonly unknown[]) =>
  Promise.all(files.map((file) => evidenceVerdict(file)));
