import type { ClassRecord } from '#classroom';
import { createSession } from '#session';
import { readQuestionBank } from '../../../src/courseware/questions/read-question-bank.ts';
import { getBuiltInLevel } from '../../../test/levels/support.ts';
import { Candidate } from '../../../test/support/class/candidate.ts';
import { DeskClient } from '../../../test/support/class/desk-client.ts';
import {
  labRunOf,
  play,
  type Solution,
  solutionOf,
  splitSolution,
} from '../../../test/support/class/solution.ts';
import { type Recording, settle, writeJsonFixture } from './recording.ts';

/** Seat tokens by name. */
export const tokens: Record<string, string> = {};

async function joinAs({ instructor }: Recording, pin: string, name: string): Promise<string> {
  tokens[name] = (await instructor.request<{ token: string }>('POST', 'join', { pin, name })).token;
  return tokens[name];
}

/** Returns the commands that complete the unfinished runs. */
export async function recordClass(
  recording: Recording,
  { id, pin, settings }: ClassRecord,
): Promise<Solution> {
  const { server, instructor, folder } = recording;
  const open = async (name: string) => DeskClient.open(server.url, await joinAs(recording, pin, name));
  const [finished, running, offline, faulted] = [
    await open('Finished'),
    await open('Running'),
    await open('Offline'),
    await open('Faulted'),
  ];
  const solution = solutionOf(getBuiltInLevel(settings.levelId), finished.seat.seed);
  const [first, rest] = splitSolution(solution);
  play(finished.desk.session, solution);
  play(running.desk.session, first);
  const [synced, unsynced] = splitSolution(first);
  play(offline.desk.session, synced);
  const fault = { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } } as const;
  // Only a scheduled fault occurs again after a restart.
  await instructor.sendCommand(id, { id: 'fault', to: [faulted.seat.id], at: 1000, do: fault });
  await settle();
  faulted.simulateActivity(300_000);
  await settle();
  for (const client of [finished, running, offline, faulted]) client.close();
  writeJsonFixture(folder, 'offline-save', play(offline.desk.session, unsynced).save());
  const restarted = await DeskClient.open(
    server.url,
    tokens['Faulted'] ?? '',
    faulted.desk.getRestartState(),
  );
  restarted.simulateActivity(60_000);
  await settle();
  restarted.close();
  return rest;
}

/** Each candidate misses five questions. Two solve every lab and finish; the third is halfway through the last lab. */
export async function recordExamSession(recording: Recording, { pin }: ClassRecord) {
  const { items } = readQuestionBank();
  const missed = new Set<string>();
  const answersCorrectly = (id: string) => !(missed.size < 5 ? missed.add(id) : missed).has(id);
  let remaining: Solution = { entries: [], endMs: 0 };
  let certificateCode = '';
  for (const name of ['Graded', 'Ungraded', 'Working']) {
    const candidate = new Candidate(recording.server.url, name).setToken(await joinAs(recording, pin, name));
    const tasks = (await candidate.begin()).paper?.sitting.tasks ?? [];
    await candidate.answerAll(1000, items, answersCorrectly);
    for (const [index, task] of tasks.entries()) {
      if (task.kind !== 'room') continue;
      const level = getBuiltInLevel(task.id);
      let solution = solutionOf(level, task.seed);
      if (name === 'Working' && task === tasks.at(-1)) [solution, remaining] = splitSolution(solution);
      await candidate.act(2000, { act: 'goTo', task: index }, { act: 'beginRoom' });
      await candidate.send(0, {
        [task.id]: labRunOf(play(createSession({ level, seed: task.seed }), solution)),
      });
    }
    if (name !== 'Working') await candidate.act(3000, { act: 'finish' });
    if (name !== 'Graded') continue;
    const { code, evidence } = await candidate.result();
    certificateCode = code;
    writeJsonFixture(recording.folder, 'evidence-signed', evidence);
  }
  return { remaining, certificateCode, missedQuestion: [...missed][0] ?? '' };
}
