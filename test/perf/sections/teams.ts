import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from '#domain';
import { ms } from '#kernel';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { pollUntil } from '../../support/class/crash-test.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { ServerProcess } from '../../support/class/server-process.ts';
import { submitInRole, TeamClient } from '../../support/class/team-client.ts';
import { findFreePort } from '../../support/free-port.ts';
import { type BenchSection, quantile } from '../measure.ts';
import { buildProgram } from '../sites.ts';

const LEVEL = '63-dead-storage-path';
const SECONDS = 60;
const SECONDS_PER_COMMAND = 5;
/** The same interval as on the instructor's page. */
const POLL_MS = 1000;

/** A cycle in which every role acts. */
const COMMANDS: readonly Command[] = [
  { type: 'disconnectCable', port: 'NODE2/psu1' },
  { type: 'pauseNode', node: 'NODE2' },
  { type: 'postStatusUpdate', to: 'manager', status: 'investigating' },
  { type: 'connectCable', cableKind: 'power', from: 'PDU-A/out3', to: 'NODE2/psu1' },
  { type: 'resumeNode', node: 'NODE2' },
];

interface Team {
  readonly members: TeamClient[];
  /** The commands that the dashboard has not yet shown, with their simulated and real times. */
  unverified: { readonly now: number; readonly sentAt: number }[];
}

async function formTeams(url: string, instructor: InstructorClient, count: number) {
  const course = await CourseClient.create(instructor, [{ lab: LEVEL, teams: 3 }]);
  const [labId = ''] = course.activities;
  const trainees = [];
  for (let index = 0; index < 3 * count; index++)
    trainees.push(await CourseTrainee.join(url, course.record.pin, `Trainee ${index}`));
  await course.setState(0, 'current');
  const teams = new Map<string, Team>();
  for (const trainee of trainees) {
    const client = await TeamClient.open(url, (await trainee.enter(labId)).token);
    const { teamName } = client.visit;
    teams.set(teamName, { members: [...(teams.get(teamName)?.members ?? []), client], unverified: [] });
  }
  const isReady = async () => (await instructor.desks(labId, '?live')).every(({ row }) => row !== null);
  await pollUntil(isReady, 'the first verification');
  return { labId, teams };
}

/** Runs a team's clock in real time. Returns how long each command took to reach all members. */
async function playTeam(team: Team): Promise<readonly number[]> {
  const clock = team.members.find(({ host }) => host !== null)?.host?.desk.timed;
  const delays = [];
  for (let second = 1; second <= SECONDS; second++) {
    const tick = sleep(1000);
    const now = second * 1000;
    clock?.advanceTo(ms(now));
    if (second % SECONDS_PER_COMMAND === 0) {
      const sentAt = performance.now();
      await submitInRole(team.members, COMMANDS[delays.length % COMMANDS.length] as Command);
      delays.push(performance.now() - sentAt);
      team.unverified.push({ now, sentAt });
    }
    await tick;
  }
  if (team.members.some(({ session }) => session.deeds().length !== delays.length))
    throw new Error('A command was rejected or lost');
  return delays;
}

async function measure(program: string, count: number) {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-bench-'));
  const server = new ServerProcess(await findFreePort(), ['--data', folder], [program]);
  await server.start();
  try {
    const instructor = new InstructorClient(server.url);
    await instructor.signIn(server.password);
    const { labId, teams } = await formTeams(server.url, instructor, count);
    const lags: number[] = [];
    const poll = async (query?: '?live') => {
      for (const { name, row, doubt } of await instructor.desks(labId, query)) {
        const team = teams.get(name);
        if (team === undefined || row === null || doubt !== null) continue;
        for (const { now, sentAt } of team.unverified)
          if (now <= row.now) lags.push(performance.now() - sentAt);
        team.unverified = team.unverified.filter(({ now }) => now > row.now);
      }
    };
    const all = [...teams.values()];
    const playing = Promise.all(
      all.map((team, index) =>
        sleep((index * SECONDS_PER_COMMAND * 1000) / count).then(() => playTeam(team)),
      ),
    );
    while ((await Promise.race([playing, sleep(POLL_MS)])) === undefined) await poll('?live');
    await poll();
    for (const member of all.flatMap(({ members }) => members)) member.close();
    const delays = (await playing).flat();
    return {
      commands: delays.length,
      unverified: delays.length - lags.length,
      delay: quantile(delays, 0.95) / 1000,
      lag: quantile(lags, 0.95) / 1000,
    };
  } finally {
    await server.kill();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** One server on SQLite serves 100 teams of three. The baseline is the same workload with 10. */
export const teamsBenchmark: BenchSection = {
  name: 'teams',
  async run() {
    const program = await buildProgram();
    const [small, large] = [await measure(program, 10), await measure(program, 100)];
    const row = (name: string, key: 'delay' | 'lag', limit: number) => {
      const detail = `${(large[key] / small[key]).toFixed(1)} times the ${small[key].toFixed(2)} s with 10 teams`;
      return { name, value: large[key], unit: 's', limit, detail, sense: 'at most' } as const;
    };
    return [
      row('A command reaches all members, 95th percentile', 'delay', 0.5),
      row('Verification lag, 95th percentile', 'lag', 2),
      {
        name: 'Commands not verified',
        value: small.unverified + large.unverified,
        unit: '',
        limit: 0,
        sense: 'at most',
        detail: `${large.commands} commands from 100 teams`,
      },
    ];
  },
};
