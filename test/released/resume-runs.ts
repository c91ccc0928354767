/* Simulates browser clients after an upgrade. The upgrade tests also call these functions in the next release. */
import { getRunSeed } from '#classroom';
import type { ExamEvidence, OpenExamResponse } from '#exam';
import type { Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { openAnySave, replayRun } from '#released';
import { createSession, type RecordedRun, type SaveFile, type Session, saveToRecordedRun } from '#session';
import { restoreLabRun } from '../../src/app/classroom/hosted-exam/restore-lab-run.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { pollUntil } from '../support/class/crash-test.ts';
import { DeskClient, type StoredSeat } from '../support/class/desk-client.ts';
import { runEvidenceCommand } from '../support/class/evidence-command.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { play, type Solution, solutionOf } from '../support/class/solution.ts';
import { playAsTeam, TeamClient } from '../support/class/team-client.ts';
import type { RunningLab, RunningTeamLab, ServerFixture } from './fixture-types.ts';
import { readJsonFixture } from './fixtures.ts';
import { completeSave } from './saved-runs.ts';

function unwrap(opened: Result<Session, unknown>): Session {
  if (!opened.ok) throw new Error(JSON.stringify(opened.error));
  return opened.value;
}

const open = async (save: unknown) => unwrap(await openAnySave(JSON.stringify(save), getBuiltInLevel));
const fromServer = async (stored: StoredSeat) =>
  unwrap(await replayRun(stored.level, getRunSeed(stored.seat.seed, stored.seat.settings), stored));
const withExtraHour = ({ entries, endMs }: Solution): Solution => ({ entries, endMs: endMs + 3_600_000 });

/**
 * Returns, for each level, the finished save's report and the medal earned by completing the unfinished save.
 */
export async function resumeSaves(release: string, ids: readonly string[]) {
  const results = [];
  for (const id of ids) {
    // Save and reopen the run to check that the migrated save loses no data.
    const reopen = async (name: string) =>
      open((await open(readJsonFixture(`${release}/${id}.${name}.json`))).save());
    const running = await completeSave(() => reopen('middle'), release, id);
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
export function playNewRun({ level, seed }: SaveFile) {
  return {
    ...play(createSession({ level, seed }), solutionOf(level, seed)).report(),
    levelHash: getBuiltInLevel(level.id).hash,
  };
}

export const replayToReport = async (level: CompiledLevel, seed: number, run: RecordedRun) =>
  unwrap(await replayRun(level, seed, run)).report();

/**
 * Resumes a class. One trainee continues on a different computer, one continues from a save with unsynced
 * work, and the other two reconnect.
 */
export async function resumeClass(url: string, release: string): Promise<void> {
  const { tokens, remaining } = readJsonFixture<ServerFixture>(`${release}/center.json`);
  const fromSave = () => open(readJsonFixture(`${release}/offline-save.json`));
  for (const name of ['Running', 'Offline', 'Finished', 'Faulted']) {
    const memory = { orders: [], have: 0, restarts: name === 'Faulted' ? 1 : 0 };
    const client = await DeskClient.open(
      url,
      tokens[name] ?? '',
      memory,
      name === 'Offline' ? fromSave : fromServer,
    );
    await pollUntil(() => client.desk.getSavedState().have === 1, 'the instructor command');
    if (name === 'Faulted') client.simulateActivity(1000);
    else client.play(withExtraHour(remaining.class));
    await pollUntil(() => client.isFullyAcknowledged(), 'the log to sync');
    client.close();
  }
}

/** Plays the remaining commands of a running lab on a different computer. */
export async function finishLab(url: string, { token, remaining }: RunningLab): Promise<void> {
  const client = await DeskClient.open(url, token, { orders: [], have: 0, restarts: 0 }, fromServer);
  client.play(withExtraHour(remaining));
  await pollUntil(() => client.isFullyAcknowledged(), 'the log to sync');
  client.close();
}

/** Completes a team's running lab, and returns the events that the host received when it rejoined. */
export async function finishTeamLab(url: string, { tokens, remaining }: RunningTeamLab) {
  const team: TeamClient[] = [];
  // The host comes last, so that the others migrate the run before it has uploaded anything under the new rules.
  for (const token of tokens.toReversed()) team.push(await TeamClient.open(url, token));
  await playAsTeam(team, withExtraHour(remaining));
  const rejoined = await TeamClient.open(url, tokens.at(-1) ?? '');
  for (const member of [...team, rejoined]) member.close();
  if (new Set([...team, rejoined].map(({ session }) => session.hash())).size > 1)
    throw new Error('The members have different copies of the run');
  return team.find(({ host }) => host !== null)?.visit.update.events;
}

export async function resumeExam(url: string, release: string): Promise<void> {
  const { tokens, remaining } = readJsonFixture<ServerFixture>(`${release}/center.json`);
  const client = new InstructorClient(url).setToken(tokens['Working'] ?? '');
  const { paper, rooms, acts } = await client.request<OpenExamResponse<CompiledLevel>>('GET', 'exam');
  const [task, level] = [paper?.sitting.tasks.at(-1), paper?.levels.at(-1)];
  const run = rooms[task?.id ?? ''];
  if (task?.kind !== 'room' || level === undefined || run === undefined)
    throw new Error('The lab is missing');
  const session = play(
    await open((await restoreLabRun(level, task.seed, run, null))?.save),
    withExtraHour(remaining.lab),
  );
  await client.request('POST', 'exam/news', {
    from: acts.length,
    acts: [{ at: 4000, act: { act: 'finish' } }],
    rooms: { [task.id]: saveToRecordedRun(session.save()) },
  });
}

export const verifyEvidence = (files: readonly ExamEvidence[], key: string) =>
  Promise.all(files.map((file) => runEvidenceCommand(file, file.signature ? key : undefined)));
