import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import type { LogEntry, Seat } from '#classroom';
import type { ScoreReport } from '#domain';
import { gradeLab } from '#exam';
import { createSession } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { play } from '../support/class/solution.ts';
import { hasPostgres, TemporaryPostgres } from '../support/class/temporary-postgres.ts';
import { findFreePort } from '../support/free-port.ts';

const KILLS = Number(process.env['GRADEBOOK_KILLS'] ?? 4);
const LABS = ['00-first-five-minutes', '28-the-red-light'];
const NAMES = ['Anna', 'Bert', 'Cleo'];

const pointsOf = (report: ScoreReport) =>
  gradeLab(report, { hasDiagnosis: report.unfixedCauses !== undefined, hasSeenAnswer: false });

const summarize = (report: ScoreReport) => [
  report.outcome,
  pointsOf(report),
  report.medal,
  report.lostUserMs,
];

/** Replays an attempt from the stored log, without using any of the server's verification code. */
async function replay(api: InstructorClient, seatId: string, attempt: number): Promise<ScoreReport> {
  const path = `trainer/seats/${seatId}/attempts/${attempt}`;
  const { seat, state, entries } = await api.request<{
    seat: Seat;
    state: { now: number };
    entries: LogEntry[];
  }>('GET', path);
  const session = createSession({ level: getBuiltInLevel(seat.settings.levelId), seed: seat.seed });
  return play(session, { entries, endMs: state.now }).report();
}

async function startServer(usesPostgres: boolean): Promise<ServerProcess> {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-'));
  const postgres = usesPostgres ? new TemporaryPostgres(await findFreePort()) : null;
  const server = new ServerProcess(await findFreePort(), [
    '--data',
    folder,
    ...(postgres ? ['--postgres', postgres.address] : []),
  ]);
  onTestFinished(async () => {
    await server.kill();
    postgres?.close();
    rmSync(folder, { recursive: true, force: true });
  });
  await server.start();
  return server;
}

it.for(['SQLite', ...(hasPostgres() ? ['PostgreSQL'] : [])])(
  `on %s, the gradebook equals a replay of every attempt and keeps every override after ${KILLS} server kills`,
  async (database) => {
    const server = await startServer(database === 'PostgreSQL');
    const api = new InstructorClient(server.url);
    await api.signIn(server.password);
    const course = await CourseClient.create(api, LABS);
    for (const lab of LABS.keys()) await course.setState(lab, 'open');
    const trainees = await Promise.all(
      NAMES.map((name) => CourseTrainee.join(server.url, course.record.pin, name)),
    );
    const [first] = (await course.gradebook()).rows;
    const adjustments = `trainer/seats/${first?.id}/adjustments/${course.activities[0]}`;
    let kills = 0;
    const playing = trainees.map(async (trainee, index) => {
      const reports: ScoreReport[][] = LABS.map(() => []);
      for (let attempt = 1; kills < KILLS || attempt < 3; attempt++)
        for (const [lab, id] of course.activities.entries())
          reports[lab]?.push(await trainee.play(id, attempt, (attempt + index + lab) % 2 === 0));
      return reports;
    });
    // The intervals vary, so that kills hit uploads, verifications and the writing of results.
    for (; kills < KILLS; kills++) {
      await sleep(200 + ((kills * 370) % 1800));
      await api.request('POST', adjustments, { override: kills, reason: 'Appeal' });
      await server.kill();
      await server.start();
    }
    const played = await Promise.all(playing);
    const { rows } = await course.gradebook();
    expect(rows[0]?.grades[0]?.percent).toBe(KILLS - 1);
    expect(rows[0]?.grades[0]?.history?.map(({ override }) => override)).toEqual([...Array(KILLS).keys()]);
    for (const [index, name] of NAMES.entries())
      for (const [lab, cell] of (rows.find((row) => row.name === name)?.cells ?? [null]).entries()) {
        const own = played[index]?.[lab] ?? [];
        const replayed = await Promise.all(own.map((_, at) => replay(api, cell?.seat ?? '', at + 1)));
        const listed = cell?.attempts.map(({ row, score }) => [
          row?.outcome,
          score?.points,
          score?.medal,
          row?.lostUserMs,
        ]);
        expect(listed).toEqual(replayed.map(summarize));
        expect(listed).toEqual(own.map(summarize));
        expect(cell?.percent).toBe(Math.max(...replayed.map(pointsOf)));
      }
  },
);
