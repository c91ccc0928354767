import { afterEach, beforeEach, expect, it } from 'vitest';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { outcomeOf, startTestServer, type TestServer } from '../../support/class/test-server.ts';

let server: TestServer;
let course: CourseClient;

beforeEach(async () => {
  server = await startTestServer();
  course = await CourseClient.create(server.trainer, ['00-first-five-minutes']);
});
afterEach(() => server.close());

const join = async (name: string) =>
  CourseTrainee.join(server.url, course.record.pin, name, await course.codeOf(name));

it('admits only the roster after an import, unless the instructor keeps admission open', async () => {
  const add = (body: object) => server.trainer.request('POST', `${course.path}/roster`, body);
  await add({ names: ['Anna'], lockAdmission: false });
  expect(await outcomeOf(join('Guest'))).toBe('ok');
  await add({ names: ['Bert'] });
  expect([await outcomeOf(join('Spare')), await outcomeOf(join('Bert'))]).toEqual(['403 notOnRoster', 'ok']);
});

it('locks admission on request if an import only adds details, but not if it is empty', async () => {
  const add = (body: object) =>
    server.trainer.request('POST', `${course.path}/roster`, { names: [], ...body });
  const details = [{ name: 'Anna', studentId: '007' }];
  await add({ lockAdmission: true });
  expect(await outcomeOf(join('Anna'))).toBe('ok');
  await add({ details });
  expect(await outcomeOf(join('Bert'))).toBe('ok');
  await add({ details, lockAdmission: true });
  expect(await outcomeOf(join('Spare'))).toBe('403 notOnRoster');
});

it('also locks a course from an earlier release', async () => {
  await server.store.database.all(
    "update classes set settings = json_remove(settings, '$.course.gradingVersion')",
  );
  await server.trainer.request('POST', `${course.path}/roster`, { names: ['Anna'] });
  expect(await outcomeOf(join('Guest'))).toBe('403 notOnRoster');
});

it('offers the spelling on the roster only for a whole name, and only on request', async () => {
  await server.trainer.request('POST', `${course.path}/roster`, { names: ['Chloé Lefèvre'] });
  const enter = async (name: string, suggestName?: boolean) => {
    const payload = { pin: course.record.pin, name, suggestName };
    return (await server.app.inject({ method: 'POST', url: '/class/join', payload })).json();
  };
  expect(await enter('Chloe Lefevre', true)).toEqual({ code: 'similarName', detail: 'Chloé Lefèvre' });
  for (const response of [await enter('Chloe', true), await enter('Chloe Lefevre')])
    expect(response).toEqual({ code: 'notOnRoster', detail: '' });
  expect(await enter('chloé lefèvre', true)).toEqual({ code: 'needsCode', detail: '' });
});
