import { expect, it } from 'vitest';
import type { Gradebook } from '#classroom';
import { Instructor, listGrades } from '../support/class/archive-client.ts';
import { Candidate } from '../support/class/candidate.ts';
import { questionBank } from '../support/class/test-server.ts';
import type { Upgrade } from './center-checks.ts';
import { type CourseFixture, RUNNING_CHALLENGE, RUNNING_LAB, RUNNING_QUIZ } from './fixture-types.ts';
import { readFixture, readJsonFixture } from './fixtures.ts';

const POLLING = { timeout: 60_000 };

const readCourses = ({ release }: Upgrade) => readJsonFixture<CourseFixture>(`${release}/courses.json`);

/** Checks the results of the recorded courses. */
export function checkCourseResults(upgrade: Upgrade): void {
  const { course, responses } = readCourses(upgrade);

  it('keeps the class list, gradebooks, homework deadlines, course review and plan', async () => {
    for (const [path, response] of Object.entries(responses))
      expect(await upgrade.server.instructor.request('GET', path), path).toMatchObject(response);
  });

  it('loads the course archive with the same grades', async () => {
    const { url, instructor: trainer } = upgrade.server;
    const owner = await Instructor.add({ url, trainer }, 'Olga');
    const loaded = await owner.load(readFixture(`${upgrade.release}/course-archive.zip`));
    await expect
      .poll(async () => listGrades(await owner.gradebook(loaded.class)), POLLING)
      .toEqual(listGrades(responses[`trainer/classes/${course.id}/gradebook`] as Gradebook));
  });
}

/** Completes the running activities of the recorded courses. */
export function checkUnfinishedCoursework(upgrade: Upgrade): void {
  const { course, lab, quizToken, challenge, launches, ltiLab } = readCourses(upgrade);
  const read = (path: string) => upgrade.server.instructor.request<Gradebook>('GET', `trainer/${path}`);
  const readGradebook = () => read(`classes/${course.id}/gradebook`);
  const pollGrade = (name: string, activity: number) =>
    expect.poll(async () => {
      const { rows } = await readGradebook();
      return rows.find((row) => row.name === name)?.cells[activity]?.percent;
    }, POLLING);

  it('grades a lab that was running', async () => {
    await upgrade.call('finishLab', upgrade.server.url, lab);
    await pollGrade('Anna', RUNNING_LAB).toBe(100);
  });

  it('grades a quiz that was running', async () => {
    const candidate = new Candidate(upgrade.server.url, 'Jörg').setToken(quizToken);
    await candidate.begin();
    await candidate.answerAll(1000, questionBank().items);
    await candidate.act(2000, { act: 'finish' });
    await pollGrade('Jörg', RUNNING_QUIZ).toBe(100);
  });

  if (challenge !== undefined)
    it('grades a design that is submitted after the upgrade', async () => {
      await upgrade.call('finishLab', upgrade.server.url, challenge);
      await pollGrade('Jörg', RUNNING_CHALLENGE).toBe(100);
    });

  it('sends the grade of a running LTI lab to the LMS', async () => {
    const { url, lms } = upgrade.server;
    await upgrade.call('finishLab', url, ltiLab);
    await expect
      .poll(() => lms.scores, POLLING)
      .toContainEqual(expect.objectContaining({ userId: 'Running', scoreGiven: 100 }));
  });

  it('leads each LTI link to the same class and seat', async () => {
    for (const { claims, hash } of launches) {
      const response = await upgrade.server.lms.launch({ claims });
      expect(response.headers.get('location') ?? (await response.text())).toContain(hash);
    }
  });

  if (course.settings.course?.gradingVersion !== 2)
    it('previews the new grading rules without changing anything, and then switches to them', async () => {
      const before = await readGradebook();
      const preview = await read(`courses/${course.id}/grading/preview`);
      // Anna's case has no diagnosis, and the missing grades in open activities no longer count.
      expect([before, preview].map(({ rows }) => rows.map(({ total }) => total))).toEqual([
        [0, 79.3, 32.9],
        [0, 91.6, 41.2],
      ]);
      expect(await readGradebook()).toEqual(before);
      await upgrade.server.instructor.request('POST', `trainer/courses/${course.id}/grading`, { version: 2 });
      expect(await readGradebook()).toMatchObject({ activities: preview.activities, rows: preview.rows });
    });
}
