import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Ballot, POLL_LEASE_MS, type VoteCounts } from '#classroom';
import { ClassStore, openPostgres, openSqlite } from '#server';
import { Instructor } from '../../support/class/archive-client.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { hasPostgres, TemporaryPostgres } from '../../support/class/temporary-postgres.ts';
import { outcomeOf, startTestServer, type TestServer } from '../../support/class/test-server.ts';
import { findFreePort } from '../../support/free-port.ts';

const prediction = { module: 'quorum', screen: 'first' };
const poll = { ...prediction, options: ['a', 'b', 'c'] };
const quiz = { quiz: 'Storage', topics: ['70-284.storage'], questions: 2, minutes: 10 };

for (const kind of ['SQLite', 'PostgreSQL'])
  describe.runIf(kind === 'SQLite' || hasPostgres())(`votes in ${kind}`, () => {
    let folder: string;
    let postgres: TemporaryPostgres | undefined;
    let server: TestServer;
    let token: string;
    let elapsedMs = 0;
    const start = async () => {
      const database = postgres ? await openPostgres(postgres.address) : openSqlite(join(folder, 'class.db'));
      return startTestServer({ store: await ClassStore.open(database), now: () => Date.now() + elapsedMs });
    };
    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'cluster-room-votes-'));
      if (kind === 'PostgreSQL') postgres = new TemporaryPostgres(await findFreePort());
      server = await start();
      token = await server.trainer.signIn(server.password);
    });
    afterAll(async () => {
      await server.close();
      postgres?.close();
      rmSync(folder, { recursive: true });
    });

    const as = (user: { token: string }, { url } = server) => new InstructorClient(url).setToken(user.token);
    const instructor = () => as({ token });
    const vote = (user: { token: string }, choice: string, at = server) =>
      outcomeOf(as(user, at).request('POST', 'course/vote', { ...prediction, choice }));
    const ballotOf = async (trainee: CourseTrainee) =>
      (await as(trainee).request<{ ballot?: Ballot }>('GET', 'course/current')).ballot;
    const countsOf = async ({ id }: { id: string }) => {
      const counts = await instructor().request<VoteCounts>('GET', `trainer/courses/${id}/votes`);
      return Object.fromEntries(counts.map(({ choice, votes }) => [choice, votes]));
    };
    const setUp = async () => {
      const course = await CourseClient.create(instructor(), [quiz]);
      const anna = await CourseTrainee.join(server.url, course.record.pin, 'Anna');
      const open = (body = poll) => instructor().request('POST', `${course.path}/poll`, body);
      await open();
      return { course, anna, open };
    };

    it('count once per trainee, can change until the poll closes, and are not graded', async () => {
      const { course, anna } = await setUp();
      const ben = await CourseTrainee.join(server.url, course.record.pin, 'Ben');
      const gradebook = await course.gradebook();
      expect(await ballotOf(anna)).toEqual({ ...prediction, choice: null });
      await Promise.all([vote(anna, 'a'), vote(anna, 'c'), vote(ben, 'b')]);
      await vote(anna, 'b');
      await instructor().request('DELETE', `${course.path}/poll`);
      expect(await vote(anna, 'a')).toBe('409 pollClosed');
      expect(await ballotOf(anna)).toBeUndefined();
      expect(await countsOf(course.record)).toEqual({ b: 2 });
      expect(await course.gradebook()).toEqual(gradebook);
    });

    it('are rejected for an unknown option, a different prediction or an abandoned poll', async () => {
      const { anna, open } = await setUp();
      expect(await vote(anna, 'z')).toBe('400 malformed');
      elapsedMs += POLL_LEASE_MS;
      expect(await vote(anna, 'a')).toBe('409 pollClosed');
      await open({ ...poll, screen: 'second' });
      expect(await vote(anna, 'a')).toBe('409 pollClosed');
    });

    it('are not available during a quiz', async () => {
      const { course, anna } = await setUp();
      await course.setState(0, 'open');
      const seat = await anna.enter(course.activities[0]);
      const paper = new Candidate(server.url, 'Anna').setToken(seat.token);
      await paper.begin();
      expect(await ballotOf(anna)).toBeUndefined();
      expect([await vote(anna, 'a'), await vote(seat, 'a')]).toEqual(['409 examInProgress', '404 noSeat']);
      await paper.act(0, { act: 'finish' });
      expect(await vote(anna, 'a')).toBe('ok');
    });

    it('follow a trainee who is renamed, removed, restored and archived', async () => {
      const { course, anna } = await setUp();
      await vote(anna, 'a');
      const seat = `trainer/seats/${(await anna.progress()).trainee.id}`;
      const path = `trainer/classes/${course.record.id}`;
      await instructor().request('POST', `${seat}/name`, { name: 'Anne' });
      expect((await ballotOf(anna))?.choice).toBe('a');
      await instructor().request('DELETE', seat);
      expect(await countsOf(course.record)).toEqual({});
      await instructor().request('POST', `${path}/history/1/restore`, {});
      const records = JSON.stringify(await instructor().request('GET', `${path}/records`));
      const loaded = await new Instructor(server.url, token).upload(gzipSync(records));
      expect(await countsOf(loaded.class)).toEqual({ a: 1 });
    });

    it('survive a restart', async () => {
      const { anna } = await setUp();
      await vote(anna, 'a');
      await server.close();
      server = await start();
      expect(await ballotOf(anna)).toEqual({ ...prediction, choice: 'a' });
    });

    if (kind === 'PostgreSQL')
      it('are shared between servers', async () => {
        const { course, anna } = await setUp();
        const second = await start();
        await Promise.all([vote(anna, 'a'), vote(anna, 'b', second)]);
        await vote(anna, 'c', second);
        await second.close();
        expect(await countsOf(course.record)).toEqual({ c: 1 });
      });
  });
