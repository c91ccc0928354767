import { expect, it } from 'vitest';
import type { Gradebook } from '#classroom';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { setUpLti } from '../../support/class/lti-server.ts';
import { outcomeOf } from '../../support/class/test-server.ts';

const ROLE = 'http://purl.imsglobal.org/vocab/lis/v2/';
const roles = [`${ROLE}membership#Instructor`];

async function setUp() {
  const setup = await setUpLti();
  const redeem = (ticket = '') =>
    new InstructorClient(setup.server.url)
      .setToken(ticket)
      .request<{ courseId: string; token: string }>('POST', 'lti/session');
  const signIn = async (options: Parameters<typeof setup.launch>[1]) => {
    const { signIn: ticket, instructor: activityId } = await setup.launch('t', { roles, ...options });
    const { courseId, token } = await redeem(ticket);
    const client = new InstructorClient(setup.server.url).setToken(token);
    const gradebook = (id = courseId) => client.request<Gradebook>('GET', `trainer/classes/${id}/gradebook`);
    return { courseId, activityId, client, gradebook };
  };
  return { ...setup, redeem, signIn };
}

it("an instructor sees their course's links and learners, and no other course", async () => {
  const { launch, signIn, server } = await setUp();
  const custom = { level: '01-first-cluster', rule: 'first' };
  await launch('ada', { course: 'a', custom });
  await launch('ada', { course: 'a', link: 'exam', custom: { exam: 'clusters-in-brief' } });
  await launch('bob', { course: 'b' });
  const [a, b] = [await signIn({ course: 'a', custom }), await signIn({ course: 'b' })];
  expect(await a.gradebook()).toMatchObject({
    course: { settings: { title: 'Course a' } },
    activities: [{ kind: 'lab', grading: { rule: 'first' } }, { kind: 'exam' }],
    rows: [{ name: 'ada' }],
  });
  for (const id of [b.courseId, b.activityId, (await server.trainer.createClass()).id])
    expect(await outcomeOf(a.gradebook(id))).toBe('404 noClass');
  expect(await outcomeOf(a.client.request('GET', 'trainer/instructors'))).toBe('403 notAdministrator');
});

it('a link that two courses share keeps their learners apart', async () => {
  const { launch, signIn } = await setUp();
  await launch('ada', { course: 'a', link: 'shared' });
  await launch('bob', { course: 'b', link: 'shared' });
  const [a, b] = [
    await signIn({ course: 'a', link: 'shared' }),
    await signIn({ course: 'b', link: 'shared' }),
  ];
  expect((await a.gradebook()).rows).toMatchObject([{ name: 'ada' }]);
  expect((await b.gradebook()).rows).toMatchObject([{ name: 'bob' }]);
  expect(await outcomeOf(b.gradebook(a.activityId))).toBe('404 noClass');
});

it('the name that an anonymous learner chooses appears in the gradebook', async () => {
  const { launch, signIn, server } = await setUp();
  const { seat = '' } = await launch('ada', { course: 'a', name: '' });
  await launch('bob', { course: 'a', link: 'other', name: '' });
  await new InstructorClient(server.url).setToken(seat).request('POST', 'seat/name', { name: 'Ada' });
  const { rows } = await (await signIn({ course: 'a' })).gradebook();
  expect(rows.map(({ name }) => name).sort()).toEqual(['#2', 'Ada']);
});

it('learners who launched before their link had a course appear in its gradebook', async () => {
  const { launch, signIn } = await setUp();
  await launch('ada');
  const { gradebook } = await signIn({ course: 'a', link: 'link-1' });
  expect((await gradebook()).rows).toMatchObject([{ name: 'ada' }]);
});

it('only teaching roles in the course receive a sign-in ticket', async () => {
  const { launch } = await setUp();
  const users = {
    teacher: roles,
    assistant: [`${ROLE}membership/Instructor#TeachingAssistant`],
    mentor: [`${ROLE}membership#Mentor`, `${ROLE}institution/person#Instructor`],
    designer: [`${ROLE}membership#ContentDeveloper`],
    faculty: [`${ROLE}institution/person#Instructor`],
    administrator: [`${ROLE}system/person#Administrator`],
    tutoringLearner: [`${ROLE}membership/Learner#Instructor`],
    unspecified: [],
  };
  const admitted: string[] = [];
  for (const [name, own] of Object.entries(users))
    if ('signIn' in (await launch(name, { course: 'a', roles: own }))) admitted.push(name);
  expect(admitted).toEqual(['teacher', 'assistant']);
});

it('a sign-in ticket works once and expires, and a picker ticket cannot replace it', async () => {
  const { launch, redeem, poll, platform } = await setUp();
  const issue = async () => (await launch('t', { course: 'a', roles }))['signIn'];
  const [first, second] = [await issue(), await issue()];
  const picker = (await platform.launch(platform.deepLinking())).headers.get('location')?.split('picker=')[1];
  expect(await outcomeOf(redeem(first))).toBe('ok');
  for (const ticket of [first, picker, '']) expect(await outcomeOf(redeem(ticket))).toBe('401 launchExpired');
  await poll(5 * 60_000);
  expect(await outcomeOf(redeem(second))).toBe('401 launchExpired');
});
