import * as fc from 'fast-check';
import { expect } from 'vitest';
import { type Adjustment, getRunSeed, gradingRules, type PlannedLab, type SavedDeskState } from '#classroom';
import { QUARTER_MS, YEAR_MS } from '#domain';
import { gradeLab } from '#exam';
import { DAY_MS, ms } from '#kernel';
import { createSession, getLevelActivity, playYear, scriptedOperator, toYearLevelId } from '#session';
import { updateActivity } from '../../src/server/store/class-rows.ts';
import type { VerifierProcess } from '../../src/server/verifier/verifier-process.ts';
import type { VerifierRequest } from '../../src/server/verifier/verifier-requests.ts';
import { diagnosedSolutionOf } from '../support/cases.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { type InstructorClient, RejectedRequestError } from '../support/class/instructor-client.ts';
import type { Solution } from '../support/class/solution.ts';
import { playAsTeam, TeamClient } from '../support/class/team-client.ts';
import { InProcessVerifier, type TestServer } from '../support/class/test-server.ts';
import { LAW_FIRM } from '../support/years.ts';

export const [SOLO, TEAM, YEAR] = [0, 1, 2];
export const NAMES = ['Anna', 'Ben'] as const;
type Name = (typeof NAMES)[number];

const PLAN: readonly PlannedLab[] = [
  { lab: '28-the-red-light', attempts: 2, realTime: false, weight: 2 },
  { lab: '63-dead-storage-path', teams: 2, weight: 1 },
  { lab: toYearLevelId(LAW_FIRM) },
];

export const POLL = { timeout: 120_000, interval: 20 };

/** A verifier whose work on years can be held up, as it is behind a large class. */
export class SlowYearVerifier extends InProcessVerifier {
  isHeld = false;
  release = () => {};
  private gate = Promise.resolve();

  hold(): void {
    this.release();
    this.isHeld = true;
    this.gate = new Promise((done) => {
      this.release = () => {
        this.isHeld = false;
        done();
      };
    });
  }

  override createBackgroundProcess(): VerifierProcess {
    const background = new InProcessVerifier();
    const request = background.request.bind(background);
    background.request = <T>(question: VerifierRequest) => this.gate.then(() => request<T>(question));
    return background;
  }
}

const ADJUSTMENTS = {
  override: () => ({ override: 42.5, reason: 'Oral exam' }),
  excusal: () => ({ isExcused: true }),
  extension: () => ({ extendedUntil: Date.now() + DAY_MS }),
  extraAttempt: () => ({ extraAttempts: 1 }),
  none: () => ({}),
} satisfies Record<string, () => Adjustment>;

const STAGES = ['briefing', 'half', 'nearlyDone', 'done'] as const;
type Stage = (typeof STAGES)[number];

const [who, lab] = [fc.constantFrom(...NAMES), fc.constantFrom(SOLO, TEAM, YEAR)];
const step = <Kind extends string, Fields>(
  weight: number,
  kind: Kind,
  fields: { [Key in keyof Fields]: fc.Arbitrary<Fields[Key]> },
) => ({ weight, arbitrary: fc.record<Fields>(fields).map((values) => ({ kind, ...values })) });

export const anyStep = fc.oneof(
  step(10, 'work', { who, lab, until: fc.constantFrom(...STAGES) }),
  step(2, 'ponder', { who, lab }),
  step(3, 'restart', { who, lab }),
  step(4, 'close', { lab }),
  step(2, 'open', { lab }),
  step(1, 'makeDue', { lab: fc.constantFrom(SOLO, TEAM) }),
  step(1, 'setRule', { rule: fc.constantFrom(...gradingRules) }),
  step(3, 'adjust', {
    who,
    lab,
    change: fc.constantFrom(...(Object.keys(ADJUSTMENTS) as (keyof typeof ADJUSTMENTS)[])),
  }),
  step(1, 'remove', { who, lab: fc.constantFrom(SOLO, YEAR), isVoid: fc.boolean() }),
  step(5, 'look', {}),
);
export type Step = typeof anyStep extends fc.Arbitrary<infer Value> ? Value : never;

interface Run {
  readonly client: DeskClient;
  /** The host's desk is `client`. */
  readonly team?: readonly TeamClient[];
}

const solutions = new Map<string, Solution>();

/** Returns the commands of the reference solution that a run still needs in order to reach a stage. */
function getRemainder({ client: { desk } }: Run, until: Stage): Solution {
  const { level, seed } = desk.session;
  const key = `${level.id} ${seed}`;
  const { entries, endMs } = solutions.get(key) ?? diagnosedSolutionOf(level, seed);
  solutions.set(key, { entries, endMs });
  const { length } = entries;
  const end = { briefing: 0, half: Math.floor(length / 2), nearlyDone: length - 1, done: length }[until];
  const { now } = desk.session.frame().world;
  const stop = until === 'briefing' ? 0 : (entries[end]?.at ?? endMs);
  return {
    entries: entries
      .slice(desk.session.log().length, end)
      .map((one) => ({ ...one, at: ms(Math.max(now, one.at)) })),
    endMs: Math.max(now, stop),
  };
}

function operateYear({ desk: { session } }: DeskClient, until: Stage): void {
  if (until === 'half') playYear(session, scriptedOperator, session.frame().world.now + QUARTER_MS / 10);
  if (until === 'done') playYear(session, scriptedOperator, YEAR_MS);
  if (until !== 'nearlyDone') return;
  // The customer ends the contract.
  for (const device of ['NODE1', 'NODE2']) session.submit({ type: 'pressPowerButton', device });
  playYear(session, null);
}

/** Plays a course against a server, and notes what the trainees' own browsers know about each attempt. */
export class CourseModel {
  readonly course: CourseClient;
  readonly trainees: Readonly<Record<Name, CourseTrainee>>;
  /** The token of each seat that has been entered, by name and lab. */
  readonly tokens = new Map<string, string>();
  /** The figures that each attempt had when it ended or a deadline passed, by seat and attempt number. */
  readonly facts = new Map<string, readonly object[]>();
  private readonly runs = new Map<string, Run>();
  private readonly server: TestServer;
  private readonly instructor: InstructorClient;
  private removals = 0;

  private constructor(
    server: TestServer,
    instructor: InstructorClient,
    course: CourseClient,
    trainees: CourseModel['trainees'],
  ) {
    this.server = server;
    this.instructor = instructor;
    this.course = course;
    this.trainees = trainees;
  }

  static async create(server: TestServer, instructor: InstructorClient): Promise<CourseModel> {
    const course = await CourseClient.create(instructor, PLAN);
    const join = (name: Name) => CourseTrainee.join(server.url, course.record.pin, name);
    const trainees = { Anna: await join('Anna'), Ben: await join('Ben') };
    await updateActivity(server.store.db, course.activities[YEAR] ?? '', (one) =>
      one.kind === 'lab' && one.year ? { ...one, year: { ...one.year, seed: 1 } } : one,
    );
    for (const index of PLAN.keys()) await course.setState(index, 'open');
    await server.store.db
      .updateTable('seats')
      .set({ seed: 1 })
      .where('class', '=', course.activities[TEAM] ?? '')
      .execute();
    return new CourseModel(server, instructor, course, trainees);
  }

  async apply(step: Step): Promise<void> {
    const { course } = this;
    if (step.kind === 'close' || step.kind === 'makeDue')
      for (const run of this.runs.values()) this.note(run);
    if (step.kind === 'close') await course.setState(step.lab, 'closed');
    if (step.kind === 'open') await course.setState(step.lab, 'open');
    if (step.kind === 'setRule') await course.setRule(step.rule);
    if (step.kind === 'makeDue') {
      const { lab: _, ...settings } = PLAN[step.lab] ?? expect.fail();
      await course.update(step.lab, { settings: { ...settings, dueAt: Date.now() } });
    }
    if (step.kind === 'adjust') {
      const { rows } = await course.gradebook();
      const path = `trainer/seats/${rows.find(({ name }) => name === step.who)?.id}/adjustments`;
      await this.instructor.request(
        'POST',
        `${path}/${course.activities[step.lab]}`,
        ADJUSTMENTS[step.change](),
      );
    } else if (step.kind === 'remove') await this.remove(step.who, step.lab, step.isVoid);
    else if ('who' in step) await this.act(step);
  }

  /**
   * Submits the reports for which closed labs are waiting, because their grace periods take minutes. Returns the
   * teammates who have an extension, and for whom the team's report is therefore new work.
   */
  async submitDueReports(): Promise<readonly Name[]> {
    const listDue = async (lab: number) => {
      const pages = await Promise.all(NAMES.map((who) => this.trainees[who].progress()));
      return NAMES.filter((_, index) => pages[index]?.trainee.cells[lab]?.reportDueAt !== undefined);
    };
    for (const who of await listDue(SOLO)) await this.act({ kind: 'work', who, lab: SOLO, until: 'done' });
    const due = await listDue(TEAM);
    if (due[0] === undefined) return [];
    await this.act({ kind: 'work', who: due[0], lab: TEAM, until: 'done' });
    return NAMES.filter((who) => !due.includes(who));
  }

  close(): void {
    for (const key of this.runs.keys()) this.leave(key);
  }

  private async act(step: Step & { readonly kind: 'work' | 'ponder' | 'restart' }): Promise<void> {
    const run = await this.enter(step.who, step.lab);
    if (run === null) return;
    const { desk } = run.client;
    const { now, goal } = desk.session.frame().world;
    if (step.kind === 'restart') return this.restart(step.who, step.lab, run);
    if (goal.outcome !== 'running') return;
    if (step.kind === 'ponder') {
      desk.hints += 1;
      desk.timed.advanceTo(ms(now + 7000));
    } else if (step.lab === YEAR) operateYear(run.client, step.until);
    else if (run.team) await playAsTeam(run.team, getRemainder(run, step.until));
    else run.client.play(getRemainder(run, step.until));
    await this.sync(run.client);
    if (desk.session.frame().world.goal.outcome !== 'running') this.note(run);
  }

  private note({ client: { desk, seat } }: Run): void {
    const { session, hints } = desk;
    const { now, goal } = session.frame().world;
    const { hasDiagnosis } = getLevelActivity(session.level);
    const points =
      goal.outcome === 'running'
        ? {}
        : { points: gradeLab(session.report(), { hasDiagnosis, hasSeenAnswer: false }) };
    const key = `${seat.id} ${desk.attempt()}`;
    this.facts.set(key, [...(this.facts.get(key) ?? []), { now, hints, ...points }]);
  }

  private async sync(client: DeskClient): Promise<void> {
    const { desk, seat } = client;
    client.sync();
    await expect
      .poll(() => this.server.store.state(seat.id), POLL)
      .toMatchObject({ attempt: desk.attempt(), hash: desk.session.hash(), hints: desk.hints });
  }

  /** Returns null if the lab does not admit the trainee. */
  private async enter(name: Name, lab: number): Promise<Run | null> {
    const key = getRunKey(name, lab);
    const known = this.runs.get(key);
    if (known !== undefined) return known;
    const tokens: string[] = [];
    for (const one of lab === TEAM ? NAMES : [name]) {
      const token = await this.getToken(one, lab);
      if (token === null) return null;
      tokens.push(token);
    }
    const run = lab === TEAM ? await this.openTeam(tokens) : { client: await this.openDesk(tokens[0] ?? '') };
    this.runs.set(key, run);
    await this.sync(run.client);
    return run;
  }

  private async getToken(name: Name, lab: number): Promise<string | null> {
    const known = this.tokens.get(`${name} ${lab}`);
    if (known !== undefined) return known;
    const id = this.course.activities[lab] ?? '';
    const entered = await this.trainees[name].enter(id).catch((error: unknown) => {
      if (error instanceof RejectedRequestError && error.status < 500) return null;
      throw error;
    });
    if (entered === null) return null;
    // A seat that replaces a removed one needs another seed.
    const seats = this.server.store.db.updateTable('seats').set({ seed: 1 + this.removals });
    if (lab !== TEAM) await seats.where('class', '=', id).where('name', '=', name).execute();
    this.tokens.set(`${name} ${lab}`, entered.token);
    return entered.token;
  }

  private openDesk(token: string, memory?: SavedDeskState): Promise<DeskClient> {
    return DeskClient.open(this.server.url, token, memory, async ({ level, seat }) =>
      createSession({ level, seed: getRunSeed(seat.seed, seat.settings, memory) }),
    );
  }

  private async openTeam(tokens: readonly string[]): Promise<Run> {
    const team: TeamClient[] = [];
    for (const token of tokens) team.push(await TeamClient.open(this.server.url, token));
    return {
      team,
      client: team.find(({ host }) => host !== null)?.host ?? expect.fail('The team has no host'),
    };
  }

  private async restart(name: Name, lab: number, run: Run): Promise<void> {
    const key = getRunKey(name, lab);
    this.note(run);
    const memory = run.client.desk.getRestartState('sameSeed');
    const token = run.team?.find(({ host }) => host !== null)?.visit.deskToken ?? this.tokens.get(key);
    this.leave(key);
    const client = await this.openDesk(token ?? '', memory);
    await this.sync(client);
    this.runs.set(key, { client });
    if (lab !== TEAM) return;
    this.leave(key);
    await this.enter(name, lab);
  }

  private async remove(name: Name, lab: number, isVoid: boolean): Promise<void> {
    const key = getRunKey(name, lab);
    const seat = this.runs.get(key)?.client.seat;
    if (seat === undefined) return;
    this.leave(key);
    this.tokens.delete(key);
    for (const fact of this.facts.keys()) if (fact.startsWith(seat.id)) this.facts.delete(fact);
    this.removals += 1;
    await this.instructor.request('DELETE', `trainer/seats/${seat.id}${isVoid ? '?grade=void' : ''}`);
  }

  private leave(key: string): void {
    const run = this.runs.get(key);
    for (const client of run?.team ?? [run?.client]) client?.close();
    this.runs.delete(key);
  }
}

const getRunKey = (name: Name, lab: number): string => (lab === TEAM ? 'team' : `${name} ${lab}`);
