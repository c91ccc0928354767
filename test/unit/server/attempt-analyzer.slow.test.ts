import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import type { ClassFindings, PlannedActivity } from '#classroom';
import { initI18n, loadTranslations } from '#i18n';
import { ClassStore, type Database } from '#server';
import type { VerifierRequest } from '../../../src/server/verifier/verifier-requests.ts';
import { Instructor } from '../../support/class/archive-client.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { pollUntil } from '../../support/class/crash-test.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { describeEachDatabase } from '../../support/class/each-database.ts';
import { solutionOf } from '../../support/class/solution.ts';
import { TeamClient } from '../../support/class/team-client.ts';
import { InProcessVerifier, startTestServer } from '../../support/class/test-server.ts';

const LEVEL = '02-two-of-everything';

/** Counts the analyses, and lets a test delay them or make them fail. */
class ObservedVerifier extends InProcessVerifier {
  analyses = 0;
  gate: Promise<unknown> = Promise.resolve();

  /** Holds analyses until the returned function is called. */
  hold(): () => void {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.gate = promise;
    onTestFinished(() => resolve());
    return resolve;
  }

  override async request<T>(question: VerifierRequest): Promise<T> {
    if (question.t === 'analyze') {
      this.analyses += 1;
      await this.gate;
    }
    return super.request(question);
  }
}

async function startCourse(database: Database, activity: string | PlannedActivity = LEVEL) {
  const store = await ClassStore.open(database);
  const verifier = new ObservedVerifier();
  const server = await startTestServer({ store, verifier });
  onTestFinished(() => server.close());
  const course = await CourseClient.create(server.trainer, [activity]);
  await course.setState(0, 'current');
  const path = `trainer/classes/${course.record.id}`;
  const join = (name: string) => CourseTrainee.join(server.url, course.record.pin, name);
  const countStored = async () => (await database.all('select 1 from attempt_analyses')).length;
  return {
    server,
    verifier,
    course,
    path,
    join,
    countStored,
    waitForStored: (count: number) => pollUntil(async () => (await countStored()) === count, 'the analyses'),
    play: async (name: string, isSolved: boolean) =>
      (await join(name)).play(course.activities[0], 1, isSolved),
    requestOnce: () => server.trainer.request<ClassFindings>('GET', `${path}/findings`),
    async erase(name: string) {
      const { id } = (await course.gradebook()).rows.find((row) => row.name === name) ?? expect.fail();
      await server.trainer.request('DELETE', `${path}/trainees/${id}`);
    },
  };
}

const listFindings = ({ labs }: ClassFindings) => labs.flatMap(({ runs }) => runs.map((run) => run.findings));

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

describeEachDatabase('the analysis of attempts', (open) => {
  it('follows verification without delaying it, includes gold runs, and is reused by another server', async () => {
    const { server, verifier, play, waitForStored, requestOnce, path } = await startCourse(await open());
    const release = verifier.hold();
    expect(await play('Anna', true)).toMatchObject({ medal: 'gold' });
    await play('Bert', false);
    release();
    await waitForStored(2);
    const list = await requestOnce();
    expect(list).toMatchObject({ pending: 0, failed: 0 });
    expect(listFindings(list)).toEqual([expect.anything(), expect.anything()]);

    // Both servers use one connection, because an in-memory database does not outlast it.
    const other = await startTestServer({ store: server.store, verifier });
    await other.trainer.signIn(server.password);
    expect(await other.trainer.request('GET', `${path}/findings`)).toEqual(list);
    vi.spyOn(server.store.database, 'close').mockResolvedValueOnce();
    await other.close();
    expect(verifier.analyses).toBe(2);
  });

  it('is replaced on request if another build has written it', async () => {
    const { server, verifier, course, play, countStored, requestOnce } = await startCourse(await open());
    await play('Anna', false);
    const list = await course.findings();
    await server.store.database.all(`update attempt_analyses set build = 'other', body = '{"old":1}'`);
    const release = verifier.hold();
    expect(await requestOnce()).toMatchObject({ pending: 1, labs: [{ runs: [{ findings: null }] }] });
    release();
    expect(await course.findings()).toEqual(list);
    expect([verifier.analyses, await countStored()]).toEqual([2, 1]);
  });

  it('covers an unfinished run on request, once for each state in which it is graded', async () => {
    const { server, verifier, course, join } = await startCourse(await open());
    const client = await DeskClient.open(
      server.url,
      (await (await join('Anna')).enter(course.activities[0])).token,
    );
    onTestFinished(() => client.close());
    const { session } = client.desk;
    const { entries } = solutionOf(session.level, session.seed);
    for (const count of [1, 2]) {
      await course.setState(0, 'current');
      client.play({ entries: entries.slice(count - 1, count), endMs: 0 });
      await pollUntil(async () => (await server.store.state(client.seat.id))?.seq === count, 'the log');
      await course.setState(0, 'closed');
      await course.gradebook();
      expect(verifier.analyses).toBe(count - 1);
      expect(listFindings(await course.findings())).toEqual([expect.anything()]);
      await course.findings();
      expect(verifier.analyses).toBe(count);
    }
  });
});

describeEachDatabase('a failed or deleted analysis', (open) => {
  it('is not stored if it fails, and is retried after the next cleanup', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const { verifier, course, play, countStored } = await startCourse(await open());
    verifier.gate = Promise.reject(new Error('The verifier process exited'));
    verifier.gate.catch(() => {});
    await play('Anna', false);
    expect(await course.findings()).toMatchObject({ failed: 1 });
    expect([verifier.analyses, await countStored()]).toEqual([1, 0]);
    verifier.gate = Promise.resolve();
    vi.advanceTimersByTime(10 * 60_000);
    expect(await course.findings()).toMatchObject({ failed: 0 });
  });

  it('is left out of an archive, and is deleted with its trainee and with its course', async () => {
    const { server, course, play, erase, path, countStored, waitForStored } = await startCourse(await open());
    for (const name of ['Anna', 'Bert']) await play(name, false);
    const list = await course.findings();
    const token = await server.trainer.signIn(server.password);
    const instructor = new Instructor(server.url, token);
    const zip = await instructor.download(course.record);
    await erase('Anna');
    expect(await countStored()).toBe(1);
    await server.trainer.request('DELETE', path);
    await waitForStored(0);
    const loaded = await instructor.load(zip);
    expect(await countStored()).toBe(0);
    expect(listFindings(await course.findings(loaded.class.id))).toEqual(listFindings(list));
  });

  it('is discarded if the last member of its team is erased while it runs', async () => {
    const lab = { lab: '63-dead-storage-path', teams: 2 } as const;
    const { server, verifier, course, join, erase, countStored } = await startCourse(await open(), lab);
    const finish = async (name: string) => {
      const client = await TeamClient.open(
        server.url,
        (await (await join(name)).enter(course.activities[0])).token,
      );
      onTestFinished(() => client.close());
      await client.submit({ type: 'pauseNode', node: 'NODE2' });
      client.host?.play({ entries: [], endMs: client.session.level.horizonMs });
    };
    const release = verifier.hold();
    await finish('Anna');
    await pollUntil(() => verifier.analyses === 1, 'the analysis');
    await erase('Anna');
    release();
    // Analyses run one at a time, so the first has ended when the second is listed.
    await finish('Bert');
    await pollUntil(() => verifier.analyses === 2, 'the second analysis');
    await course.findings();
    expect(await countStored()).toBe(1);
  });
});
