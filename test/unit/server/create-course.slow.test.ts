import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ClassRecord } from '#classroom';
import { ClassStore, openPostgres, openSqlite } from '#server';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { hasPostgres, TemporaryPostgres } from '../../support/class/temporary-postgres.ts';
import { outcomeOf, startTestServer, type TestServer } from '../../support/class/test-server.ts';
import { findFreePort } from '../../support/free-port.ts';

const lab = { lab: '00-first-five-minutes', lesson: [{ minute: 1, say: 'Hello' }] };
const quiz = { quiz: 'Storage', topics: ['70-284.storage'], questions: 2, minutes: 10 };

for (const kind of ['SQLite', 'PostgreSQL'])
  describe.runIf(kind === 'SQLite' || hasPostgres())(`creating a course in ${kind}`, () => {
    let postgres: TemporaryPostgres | undefined;
    let server: TestServer;
    let store: ClassStore;
    beforeAll(async () => {
      if (kind === 'PostgreSQL') postgres = new TemporaryPostgres(await findFreePort());
      store = await ClassStore.open(postgres ? await openPostgres(postgres.address) : openSqlite(':memory:'));
      server = await startTestServer({ store });
    });
    afterAll(async () => {
      await server.close();
      postgres?.close();
    });

    const create = (request: object, client = server.trainer) =>
      client.request<ClassRecord>('POST', 'trainer/courses', {
        title: 'Clustering',
        activities: [lab, quiz],
        keptDays: 9,
        ...request,
      });
    const countClasses = async () => (await store.classes()).length;

    it('returns the same course for simultaneous and repeated requests', async () => {
      const before = await countClasses();
      const request = { requestId: 'same' };
      const [first, ...others] = await Promise.all([create(request), create(request), create(request)]);
      expect([...others, await create(request)]).toEqual([first, first, first]);
      expect(await countClasses()).toBe(before + 3);
      const [labId = ''] = first.settings.course?.activities ?? [];
      expect(await store.commandsAfter(labId, 0)).toMatchObject([{ n: 1, say: 'Hello' }]);
    });

    it('creates separate courses without a request ID, and for different instructors', async () => {
      const nina = new InstructorClient(server.url);
      await nina.signIn((await server.trainer.addInstructor('Nina')).password, 'Nina');
      const request = { requestId: 'shared' };
      const courses = await Promise.all([create({}), create({}), create(request), create(request, nina)]);
      expect(new Set(courses.map(({ id }) => id)).size).toBe(4);
    });

    it('returns the same exam session for a repeated request, even if a course used its ID', async () => {
      const request = { title: 'Final exam', requestId: 'exam' };
      const course = await create(request);
      const createSession = () => server.trainer.createExamSession(request);
      const [first, second] = await Promise.all([createSession(), createSession()]);
      expect([second, await createSession()]).toEqual([first, first]);
      expect(first.id).not.toBe(course.id);
    });

    it('returns the same class for a repeated request', async () => {
      const createClass = () => server.trainer.createClass({ requestId: 'class' });
      const [first, second] = await Promise.all([createClass(), createClass()]);
      expect([second, await createClass()]).toEqual([first, first]);
    });

    it('stores nothing if an activity is invalid or a write fails, and can then be retried', async () => {
      const before = await countClasses();
      const request = { requestId: 'retried' };
      expect(await outcomeOf(create({ ...request, activities: [lab, { lab: 'missing' }] }))).toBe(
        '404 noLevel',
      );
      await store.db.schema.alterTable('levels').renameTo('unavailable').execute();
      expect(await outcomeOf(create(request))).toBe('500 failed');
      await store.db.schema.alterTable('unavailable').renameTo('levels').execute();
      expect(await countClasses()).toBe(before);
      await create(request);
      expect(await countClasses()).toBe(before + 3);
    });
  });
