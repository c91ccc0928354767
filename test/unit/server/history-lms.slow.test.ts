import { expect, it, vi } from 'vitest';
import { findInTables } from '../../support/class/find-in-tables.ts';
import { attemptWith, setUpLti } from '../../support/class/lti-server.ts';

it('an LMS receives a lower grade after a removal only if the grade was voided, until it is restored', async () => {
  const { launch, earn, poll, server, store } = await setUpLti();
  const { instructor: classId } = await launch('t', { course: 'a', roles: ['Instructor'] });
  const readSent = () =>
    store.database.all("select sent from lti_seats where seat not like '%/%' order by learner");
  for (const [name, grade] of [
    ['ada', 'keep'],
    ['bob', 'void'],
  ] as const) {
    await launch(name, { course: 'a' });
    await earn(name, 90);
    const seat = (await store.seatsOf(classId ?? '')).find((one) => one.name === name);
    await store.results.add({ id: seat?.id ?? '' }, attemptWith(1, [90, true]));
    await server.trainer.request('DELETE', `trainer/seats/${seat?.id}?grade=${grade}`);
    await launch(name, { course: 'a' });
    await earn(name, 40);
  }
  expect(await readSent()).toEqual([{ sent: '90 Completed' }, { sent: '40 Completed' }]);
  await server.trainer.request('POST', `trainer/classes/${classId}/history/2/restore`, {});
  await earn('bob', 90);
  await poll();
  expect(await readSent()).toEqual([{ sent: '90 Completed' }, { sent: '90 Completed' }]);
});

it('the undelivered grade of a removed run is sent only if it was kept and no newer grade has arrived', async () => {
  const { launch, earn, poll, server, store, platform, gradebook } = await setUpLti();
  const { instructor: classId = '' } = await launch('t', { course: 'a', roles: ['Instructor'] });
  const grades = Object.entries({ ada: 'keep', bob: 'void', cleo: 'keep' });
  platform.rejectionStatus = 422;
  for (const [name, grade] of grades) {
    await launch(name, { course: 'a' });
    await earn(name, 60);
    const [{ id } = expect.fail()] = await store.seatsOf(classId);
    await store.results.add({ id }, attemptWith(1, [60, true]));
    await server.trainer.request('DELETE', `trainer/seats/${id}?grade=${grade}`);
  }
  await poll(10_000);
  platform.rejectionStatus = 0;
  await launch('cleo', { course: 'a' });
  await earn('cleo', 90);
  await poll(3_600_000);
  expect(grades.map(([name]) => gradebook.cell('first', name).grade)).toEqual([60, null, 90]);
});

it('an LMS launch fails and leaves no seat if its activity is removed in the meantime', async () => {
  const { launch, server, store } = await setUpLti();
  const { instructor: classId = '' } = await launch('t', { course: 'a', roles: ['Instructor'] });
  const addSeat = store.addSeat.bind(store);
  vi.spyOn(store, 'addSeat').mockImplementationOnce(async (...seat) => {
    await server.trainer.request('DELETE', `trainer/classes/${classId}`);
    return addSeat(...seat);
  });
  expect(await launch('ada', { course: 'a' })).toEqual({ problem: 'old' });
  expect(await store.database.all('select id from seats')).toEqual([]);

  // The restored activity replaces the one that the next launch creates.
  await launch('ada', { course: 'a' });
  const restore = (n: number) =>
    server.trainer.request('POST', `trainer/classes/${classId}/history/${n}/restore`, {});
  await restore(1);
  expect(await store.seatsOf(classId)).toEqual([]);
  await restore(2);
  expect(await store.seatsOf(classId)).toMatchObject([{ name: 'ada' }]);
});

it('restoring an LMS activity keeps the grades of the one that it replaces', async () => {
  const { launch, earn, server, store } = await setUpLti();
  const { instructor: classId = '' } = await launch('t', { course: 'a', roles: ['Instructor'] });
  const path = `trainer/classes/${(await store.classBy('id', classId))?.owner}`;
  await server.trainer.request('DELETE', `trainer/classes/${classId}`);
  await launch('ada', { course: 'a' });
  await earn('ada', 90);
  const [{ id } = expect.fail()] = await store.seatsOf(classId);
  await store.results.add({ id }, attemptWith(1, [90, true]));
  await server.trainer.request('POST', `${path}/history/1/restore`, {});
  expect(await server.trainer.request('GET', `${path}/gradebook`)).toMatchObject({ rows: [{ total: 90 }] });
});

it('erasing an LMS learner deletes their identity and their undelivered grade, and they can start again', async () => {
  const { launch, earn, poll, server, store, platform, gradebook } = await setUpLti();
  const { instructor: classId = '' } = await launch('t', { course: 'a', roles: ['Instructor'] });
  const [user, name] = ['lms-user-4711', 'Zelda Quist'];
  platform.rejectionStatus = 422;
  await launch(user, { course: 'a', name });
  await earn(name, 60);
  const [seat = expect.fail()] = await store.seatsOf(classId);
  await server.trainer.request('DELETE', `trainer/seats/${seat.id}`);
  await launch(user, { course: 'a', name });
  await launch('bob', { course: 'a' });
  const [trainee = expect.fail()] = await store
    .seatsOf(seat.class.owner ?? '')
    .then((all) => all.filter((one) => one.name === name));
  const traces = [user, name, seat.id, trainee.id];
  expect(await findInTables(store, [user])).toEqual(['lti_seats']);
  await server.trainer.request('DELETE', `trainer/classes/${classId}/trainees/${trainee.id}`);
  expect(await findInTables(store, traces)).toEqual([]);
  platform.rejectionStatus = 0;
  await poll(3_600_000);
  expect(gradebook.cell('first', user).grade).toBeNull();
  await launch(user, { course: 'a', name });
  expect((await store.seatsOf(classId)).map((one) => one.name)).toEqual(['bob', name]);
});
