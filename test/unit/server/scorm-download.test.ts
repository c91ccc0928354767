import { expect, it, onTestFinished, vi } from 'vitest';
import type { PlannedActivity } from '#classroom';
import type { ScormPackager } from '#server';
import { selectPackagedActivities } from '../../../src/cli/scorm-packager.ts';
import { CourseClient } from '../../support/class/course.ts';
import { startTestServer } from '../../support/class/test-server.ts';

const LAB = '00-first-five-minutes';

it("sends a course's package, or the reason why there is none", async () => {
  const createScormPackage = vi.fn<ScormPackager>();
  const server = await startTestServer({ createScormPackage });
  onTestFinished(() => server.close());
  const { path, record } = await CourseClient.create(server.trainer, [{ lab: LAB, weight: 3 }]);
  const headers = { authorization: `Bearer ${await server.trainer.signIn(server.password)}` };
  const get = (query = '') => server.app.inject({ url: `/class/${path}/scorm${query}`, headers });

  createScormPackage.mockResolvedValue(Buffer.from('zip'));
  expect(await get()).toMatchObject({ body: 'zip', headers: { 'content-type': 'application/zip' } });
  await get('?version=1.2');
  const plan = { activities: [{ lab: LAB, weight: 3 }] };
  expect(createScormPackage.mock.calls).toMatchObject([
    [record.id, plan, '2004'],
    [record.id, plan, '1.2'],
  ]);
  expect((await get('?version=3')).json()).toMatchObject({ code: 'malformed' });

  createScormPackage.mockResolvedValue(null);
  expect((await get()).json()).toMatchObject({ code: 'noScormLab' });
  createScormPackage.mockRejectedValue(new Error('No space left'));
  expect((await get()).json()).toEqual({ code: 'scormFailed', detail: '' });
  expect(server.log.join()).toContain('No space left');
});

it('packages only built-in labs, and needs one that is graded', () => {
  const select = (...activities: PlannedActivity[]) =>
    selectPackagedActivities({ title: 'Course', rule: 'best', activities })?.activities;
  const others = [{ lab: 'own.outage' }, { lab: '59-design-inherited-cluster.year' }];
  expect(select({ lab: LAB }, ...others)).toEqual([{ lab: LAB }]);
  expect(select(...others, { exam: 'clusters-in-brief' })).toBeUndefined();
  expect(select({ lab: LAB }, { lab: LAB, weight: 0 })).toBeUndefined();
});
