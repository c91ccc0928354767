import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { getDatabaseFile } from '../../../src/server/store/data-folder.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { ServerProcess } from '../../support/class/server-process.ts';
import { solutionOf } from '../../support/class/solution.ts';
import { findFreePort } from '../../support/free-port.ts';
import type { BenchSection, Measurement } from '../measure.ts';
import { buildProgram } from '../sites.ts';

const LEVELS = ['02-two-of-everything', '03-one-road-too-few', '28-the-red-light', '63-dead-storage-path'];
const LABS = 20;
const TRAINEES = 30;
const RUNS = LABS * TRAINEES;
const TIMEOUT_MS = 20 * 60_000;

/** Plays a lab to its end. Two of three trainees omit a step of the solution. */
async function playLab(url: string, token: string, number: number): Promise<void> {
  const client = await DeskClient.open(url, token);
  const { session } = client.desk;
  const { entries, endMs } = solutionOf(session.level, session.seed);
  const omitted = number % 3 === 0 ? -1 : number % entries.length;
  client.play({ entries: entries.filter((_, index) => index !== omitted), endMs });
  client.play({ entries: [], endMs: session.level.horizonMs });
  const seat = new InstructorClient(url).setToken(token);
  while ((await seat.request<{ hash: string }>('GET', 'seat')).hash !== session.hash()) await sleep(20);
  client.close();
}

/** Reads the database directly, because a request for the list would start any missing analysis. */
async function waitForAnalyses(folder: string): Promise<void> {
  using database = new DatabaseSync(getDatabaseFile(folder), { readOnly: true });
  const count = database.prepare('select count(*) as stored from attempt_analyses');
  const end = performance.now() + TIMEOUT_MS;
  while (Number(count.get()?.['stored']) < RUNS && performance.now() < end) await sleep(1000);
}

async function timeList(course: CourseClient, name: string): Promise<Measurement> {
  const start = performance.now();
  const { labs } = await course.findings();
  const value = (performance.now() - start) / 1000;
  const analyzed = labs.flatMap(({ runs }) => runs).filter(({ findings }) => findings !== null).length;
  if (analyzed !== RUNS) throw new Error(`Only ${analyzed} of ${RUNS} runs were analyzed`);
  return { name, value, unit: 's', limit: 1, sense: 'at most', detail: `${RUNS} runs` };
}

/** Times the first complete "What to teach again" list of a course, before and after a server restart. */
export const findingsBenchmark: BenchSection = {
  name: 'findings',
  async run() {
    const folder = mkdtempSync(join(tmpdir(), 'cluster-room-bench-'));
    const server = new ServerProcess(await findFreePort(), ['--data', folder], [await buildProgram()]);
    await server.start();
    try {
      const instructor = new InstructorClient(server.url);
      await instructor.signIn(server.password);
      const levels = Array.from({ length: LABS / LEVELS.length }, () => LEVELS).flat();
      const course = await CourseClient.create(instructor, levels);
      for (const index of course.activities.keys()) await course.setState(index, 'open');
      for (let number = 0; number < TRAINEES; number += 1) {
        const trainee = await CourseTrainee.join(server.url, course.record.pin, `Trainee ${number}`);
        for (const lab of course.activities)
          await playLab(server.url, (await trainee.enter(lab)).token, number);
      }
      await waitForAnalyses(folder);
      const first = await timeList(course, 'First list');
      await server.kill();
      await server.start();
      return [first, await timeList(course, 'First list after a restart')];
    } finally {
      await server.kill();
      rmSync(folder, { recursive: true, force: true });
    }
  },
};
