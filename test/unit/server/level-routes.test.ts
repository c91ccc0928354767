import { afterAll, beforeAll, expect, it } from 'vitest';
import type { LevelWithFaultyRuns } from '#levels';
import { getBuiltInLevel } from '../../levels/support.ts';
import { CourseClient } from '../../support/class/course.ts';
import {
  outcomeOf,
  questionBank,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';

const [FIRST, SECOND] = ['02-two-of-everything', '00-first-five-minutes'];
const edited = new Map<string, LevelWithFaultyRuns>();
let server: TestServer;

beforeAll(async () => {
  server = await startTestServer({
    levels: { ids: () => [], load: (id) => edited.get(id) ?? getBuiltInLevel(id) },
  });
});

afterAll(() => server.app.close());

const loadLevels = (classId: string, query = '') =>
  server.trainer.request<{ levels: Partial<LevelWithFaultyRuns>[] }>(
    'GET',
    `trainer/classes/${classId}/levels${query}`,
  );

it('returns the labs of a course in order, with the faulty runs of unchanged levels on request', async () => {
  const exam = questionBank().exams[0]?.id ?? '';
  const { record } = await CourseClient.create(server.trainer, [FIRST, { exam }, SECOND]);
  const summarize = async (query?: string) =>
    (await loadLevels(record.id, query)).levels.map(({ id, blunders }) => [id, blunders?.length]);
  expect(await summarize()).toEqual([
    [FIRST, undefined],
    [SECOND, undefined],
  ]);
  edited.set(SECOND, { ...getBuiltInLevel(SECOND), reference: [] });
  expect(await summarize('?faultyRuns')).toEqual([
    [FIRST, 4],
    [SECOND, undefined],
  ]);
});

it('rejects an unknown class', async () => {
  expect(await outcomeOf(loadLevels('missing'))).toBe('404 noClass');
});
