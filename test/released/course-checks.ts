import { expect, it } from 'vitest';
import type { ClassFindings, ClassRecord, Gradebook } from '#classroom';
import { Instructor, listGrades } from '../support/class/archive-client.ts';
import { Candidate } from '../support/class/candidate.ts';
import { CourseTrainee } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { questionBank } from '../support/class/test-server.ts';
import type { Upgrade } from './center-checks.ts';
import {
  type AssessmentFixture,
  type CourseFixture,
  FINISHED_TEAM_LAB,
  RUNNING_CHALLENGE,
  RUNNING_LAB,
  RUNNING_QUIZ,
  RUNNING_TEAM_LAB,
  SANDBOX_LAB,
  YEAR,
} from './fixture-types.ts';
import { listVersionsWith, readFixture, readJsonFixture } from './fixtures.ts';

const POLLING = { timeout: 60_000 };

const readCourses = ({ release }: Upgrade) => readJsonFixture<CourseFixture>(`${release}/courses.json`);

/** Removes what releases up to 1.1.0 reported only for their course review. */
const withoutMistakes = (response: unknown): object =>
  JSON.parse(JSON.stringify(response), (key, value) => (key === 'mistakes' ? undefined : value));

/** Checks the results of the recorded courses. */
export function checkCourseResults(upgrade: Upgrade): void {
  const { course, responses, team, yearResults } = readCourses(upgrade);
  const gradebook = responses[`trainer/classes/${course.id}/gradebook`] as Gradebook;

  /** Checks the data that courses have stored since rules version 13. */
  async function expectTeamYearVotesAndVoidedGrade(
    instructor: InstructorClient,
    { id, settings }: ClassRecord,
  ) {
    const desksIn = (activity: number) => instructor.desks(settings.course?.activities[activity] ?? '');
    await expect
      .poll(async () => (await desksIn(YEAR)).map(({ row }) => row), POLLING)
      .toMatchObject(yearResults ?? expect.fail());
    const { rows, history } = await instructor.request<Gradebook>('GET', `trainer/classes/${id}/gradebook`);
    const gradesIn = (activity: number) =>
      Object.fromEntries(rows.map(({ name, grades }) => [name, grades[activity]?.percent]));
    expect(await desksIn(FINISHED_TEAM_LAB)).toMatchObject([
      { doubt: null, members: [{ name: 'Anna' }, { name: 'Jörg' }] },
    ]);
    expect(gradesIn(FINISHED_TEAM_LAB)).toEqual({ Absent: null, Anna: 100, Jörg: 100 });
    expect(gradesIn(YEAR)).toEqual({ Absent: null, Anna: 100, Jörg: null });
    expect(await instructor.request('GET', `trainer/courses/${id}/votes`)).toMatchObject([
      { choice: 'moves', votes: 1 },
      { choice: 'stays', votes: 1 },
    ]);
    expect(gradesIn(SANDBOX_LAB)).toEqual({ Absent: null, Anna: 70, Jörg: null });
    expect(history?.filter(({ kind }) => kind === 'workRemoved')).toMatchObject([
      { trainee: { name: 'Jörg' }, grade: 'voided', percent: 70, reason: 'Copied' },
    ]);
  }

  // This comes first, because it waits until the running year has been verified.
  if (team !== undefined)
    it('keeps a team’s grades, the results of years, the votes and a voided grade', () =>
      expectTeamYearVotesAndVoidedGrade(upgrade.server.instructor, course));

  it('keeps the class list, gradebooks, homework deadlines and plan', async () => {
    for (const [path, response] of Object.entries(responses).filter(([one]) => !one.endsWith('/review')))
      expect(await upgrade.server.instructor.request('GET', path), path).toMatchObject(
        withoutMistakes(response),
      );
  });

  it('lists the findings of the recorded runs, and changes no grade by doing so', async () => {
    const read = <T>(path: string) =>
      upgrade.server.instructor.request<T>('GET', `trainer/classes/${course.id}/${path}`);
    await expect.poll(() => read('findings'), POLLING).toMatchObject({ pending: 0, failed: 0 });
    const runs = (await read<ClassFindings>('findings')).labs.flatMap((lab) => lab.runs);
    expect(runs).toContainEqual(
      expect.objectContaining({
        trainees: ['Anna'],
        isCompleted: false,
        findings: expect.arrayContaining([expect.objectContaining({ id: expect.any(String) })]),
      }),
    );
    expect(listGrades(await read('gradebook'))).toEqual(listGrades(gradebook));
  });

  if (listVersionsWith('assessments.json', [upgrade.release]).length > 0) checkAssessments(upgrade);

  it('loads the course archive with the same grades', async () => {
    const { url, instructor: trainer } = upgrade.server;
    const owner = await Instructor.add({ url, trainer }, 'Olga');
    const loaded = await owner.load(readFixture(`${upgrade.release}/course-archive.zip`));
    await expect
      .poll(async () => listGrades(await owner.gradebook(loaded.class)), POLLING)
      .toEqual(listGrades(gradebook));
    if (team !== undefined) await expectTeamYearVotesAndVoidedGrade(owner.client, loaded.class);
  });
}

/** Completes the running activities of the recorded courses. */
export function checkUnfinishedCoursework(upgrade: Upgrade): void {
  const { course, lab, quizToken, challenge, team, year, launches, ltiLab } = readCourses(upgrade);
  const readGradebook = () =>
    upgrade.server.instructor.request<Gradebook>('GET', `trainer/classes/${course.id}/gradebook`);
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

  if (team !== undefined)
    it('keeps the messages of a team lab that was running, and grades each member', async () => {
      expect(await upgrade.call('finishTeamLab', upgrade.server.url, team)).toEqual(team.events);
      for (const name of ['Anna', 'Jörg']) await pollGrade(name, RUNNING_TEAM_LAB).toBe(100);
    });

  if (year !== undefined)
    it('verifies a year that continues into its next quarter', async () => {
      const { url, instructor } = upgrade.server;
      await upgrade.call('finishLab', url, year);
      await expect
        .poll(
          async () => (await instructor.desks(course.settings.course?.activities[YEAR] ?? ''))[1],
          POLLING,
        )
        .toMatchObject({ name: 'Jörg', doubt: null, row: { year: { quarter: 2 } } });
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

  if (course.settings.course?.gradingVersion !== 2) checkGradingSwitch(upgrade, course);
}

function checkGradingSwitch(upgrade: Upgrade, course: ClassRecord): void {
  const read = (path: string) => upgrade.server.instructor.request<Gradebook>('GET', `trainer/${path}`);
  const readGradebook = () => read(`classes/${course.id}/gradebook`);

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

function checkAssessments(upgrade: Upgrade): void {
  it('keeps the learning gain, and the tokens and personal codes of a roster', async () => {
    const { url, instructor } = upgrade.server;
    const recorded = readJsonFixture<AssessmentFixture>(`${upgrade.release}/assessments.json`);
    const { id, pin } = recorded.course;
    expect(await instructor.request('GET', `trainer/courses/${id}/test-results`)).toMatchObject(
      recorded.results,
    );
    for (const { name, code, token } of recorded.trainees)
      for (const one of [token, (await CourseTrainee.join(url, pin, name, code)).token])
        expect(await new InstructorClient(url).setToken(one).request('GET', 'course')).toMatchObject({
          trainee: { name, code },
        });
  });
}
