import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { DeskClient, type StoredSeat } from '../../support/class/desk-client.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { ServerProcess } from '../../support/class/server-process.ts';
import {
  getGoldDesign,
  loadDesign,
  SUBMIT_DESIGN,
  varyDesign,
} from '../../support/designs/challenge-runs.ts';
import { findFreePort } from '../../support/free-port.ts';
import { type BenchSection, quantile } from '../measure.ts';
import { RecordedTrainee, recordMessages } from '../recorded-trainee.ts';
import { buildProgram } from '../sites.ts';

/** One class each on a build level, an audit level and a troubleshooting level. */
const LEVELS = ['01-first-cluster', '06-somebody-elses-cluster', '28-the-red-light'];
/** The challenge whose designs take longest to evaluate. */
const CHALLENGE = '60-design-for-maintenance';
const DESIGNS = 30;
const DESIGN_TIMEOUT_MS = 15 * 60_000;
const MAX_SECONDS = 120;
/** Trainees start one after another over this period. */
const RAMP_UP_MS = 20_000;
/** The same interval as on the instructor's page. */
const POLL_MS = 1000;

/** A module that makes the server and its verifier process record their resource usage. */
const usageProbe = (folder: string): string =>
  `data:text/javascript,${encodeURIComponent(`import { appendFileSync } from 'node:fs';
    const file = ${JSON.stringify(folder)} + '/' + process.pid + '.usage';
    const sample = () => ({ ...process.cpuUsage(), rss: process.memoryUsage.rss() });
    setInterval(() => appendFileSync(file, JSON.stringify(sample()) + '\\n'), 500).unref();`)}`;

function readUsage(folder: string) {
  const total = { cpuMs: 0, peakMb: 0 };
  for (const name of readdirSync(folder).filter((file) => file.endsWith('.usage'))) {
    const lines = readFileSync(join(folder, name), 'utf8').split('\n').slice(0, -1);
    const samples = lines.map((line) => JSON.parse(line) as NodeJS.CpuUsage & { rss: number });
    total.cpuMs += Math.max(...samples.map(({ user, system }) => user + system)) / 1000;
    total.peakMb += Math.max(...samples.map(({ rss }) => rss)) / 1e6;
  }
  return total;
}

/** Creates a class in which every trainee has a different seed. Returns the function that runs it. */
async function prepareClass(url: string, instructor: InstructorClient, levelId: string, size: number) {
  const { id, pin } = await instructor.createClass({ levelId, level: undefined });
  const trainees = new Map<string, RecordedTrainee>();
  for (let index = 0; index < size; index++) {
    const { token } = await instructor.request<{ token: string }>('POST', 'join', {
      pin,
      name: `Trainee ${index}`,
    });
    const { seat, level } = await new InstructorClient(url)
      .setToken(token)
      .request<StoredSeat>('GET', 'seat');
    trainees.set(seat.id, new RecordedTrainee(token, recordMessages(level, seat.seed, MAX_SECONDS)));
  }
  const poll = async (query?: '?live') => {
    const desks = await instructor.desks(id, query);
    for (const desk of desks)
      if (desk.row !== null && desk.doubt === null) trainees.get(desk.id)?.markVerified(desk.row.now);
    return desks;
  };
  return async () => {
    const all = [...trainees.values()];
    const done = Promise.all(
      all.map((trainee, index) => sleep((index * RAMP_UP_MS) / size).then(() => trainee.play(url))),
    );
    while ((await Promise.race([done, sleep(POLL_MS)])) === undefined) await poll('?live');
    return { trainees: all, desks: await poll() };
  };
}

/** Creates a class of designers. Returns the function that makes them all submit a different design at once. */
async function prepareDesigners(url: string, instructor: InstructorClient, size: number) {
  const { id, pin } = await instructor.createClass({ levelId: CHALLENGE, level: undefined });
  const clients: DeskClient[] = [];
  for (let index = 0; index < size; index++) {
    const client = await DeskClient.join(instructor, url, pin, `Designer ${index}`);
    client.desk.session.submit(loadDesign(varyDesign(getGoldDesign(CHALLENGE), index)));
    clients.push(client);
  }
  return async () => {
    await sleep(RAMP_UP_MS / 2);
    const start = performance.now();
    for (const client of clients) {
      client.desk.session.submit(SUBMIT_DESIGN);
      client.play({ entries: [], endMs: 0 });
    }
    let unscored = size;
    while (unscored > 0 && performance.now() - start < DESIGN_TIMEOUT_MS) {
      await sleep(POLL_MS);
      unscored = (await instructor.desks(id, '?live')).filter(({ row }) => row?.outcome !== 'won').length;
    }
    for (const client of clients) client.close();
    return { unscored, seconds: (performance.now() - start) / 1000 };
  };
}

async function measure(program: string, count: number, designers = 0) {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-bench-'));
  const server = new ServerProcess(
    await findFreePort(),
    ['--data', folder],
    ['--import', usageProbe(folder), program],
  );
  await server.start();
  try {
    const instructor = new InstructorClient(server.url);
    await instructor.signIn(server.password);
    const classes = [];
    for (const level of LEVELS)
      classes.push(await prepareClass(server.url, instructor, level, count / LEVELS.length));
    const submit = designers === 0 ? null : await prepareDesigners(server.url, instructor, designers);
    const before = readUsage(folder);
    const [results, designs] = await Promise.all([Promise.all(classes.map((run) => run())), submit?.()]);
    await sleep(POLL_MS);
    const { cpuMs, peakMb } = readUsage(folder);
    const trainees = results.flatMap((result) => result.trainees);
    return {
      designs,
      peakMb,
      cpuMsEach: (cpuMs - before.cpuMs) / count,
      lagsMs: trainees.flatMap(({ lagsMs }) => lagsMs),
      unverified: trainees.filter(({ pending }) => pending > 0).length,
      won: results.flatMap(({ desks }) => desks).filter(({ row }) => row?.outcome === 'won').length,
    };
  } finally {
    await server.kill();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** One server on SQLite verifies real logs from 300 trainees. The baseline is the same workload with 30. */
export const verificationBenchmark: BenchSection = {
  name: 'verification',
  async run() {
    const program = await buildProgram();
    const [small, large] = [await measure(program, 30), await measure(program, 300)];
    const mixed = await measure(program, 300, DESIGNS);
    const lagOf = ({ lagsMs }: typeof small) => quantile(lagsMs, 0.95) / 1000;
    const row = (name: string, value: number, unit: string, limit: number, detail: string) =>
      ({ name, value, unit, limit, detail, sense: 'at most' }) as const;
    return [
      row(
        'Runs not verified',
        small.unverified + large.unverified + mixed.unverified + (mixed.designs?.unscored ?? DESIGNS),
        '',
        0,
        `${large.lagsMs.length} updates and ${large.won} wins from 300 trainees`,
      ),
      row(
        'Verification lag, 95th percentile',
        lagOf(large),
        's',
        2,
        `${lagOf(small).toFixed(2)} s with 30 trainees`,
      ),
      row(
        `Verification lag while ${DESIGNS} designs are evaluated, 95th percentile`,
        lagOf(mixed),
        's',
        2,
        `all designs were scored after ${mixed.designs?.seconds.toFixed(0)} s, with a peak of ${mixed.peakMb.toFixed(0)} MB`,
      ),
      row(
        'Peak memory of server and verifier',
        large.peakMb,
        'MB',
        1000,
        `${small.peakMb.toFixed(0)} MB with 30 trainees`,
      ),
      row(
        'CPU time per trainee, 300 vs. 30',
        large.cpuMsEach / small.cpuMsEach,
        'times',
        1.2,
        `${large.cpuMsEach.toFixed(0)} ms vs. ${small.cpuMsEach.toFixed(0)} ms`,
      ),
    ];
  },
};
