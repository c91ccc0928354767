import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Adjustment, ClassRecord } from '#classroom';
import { initI18n, loadTranslations } from '#i18n';
import { DAY_MS } from '#kernel';
import { toYearLevelId } from '#session';
import { readQuestionBank } from '../../../src/courseware/questions/read-question-bank.ts';
import {
  type CourseFixture,
  FINISHED_TEAM_LAB,
  RUNNING_CHALLENGE,
  RUNNING_LAB,
  RUNNING_QUIZ,
  RUNNING_TEAM_LAB,
  type RunningLab,
  SANDBOX_LAB,
  YEAR,
} from '../../../test/released/fixture-types.ts';
import { diagnosedSolutionOf } from '../../../test/support/cases.ts';
import { Instructor } from '../../../test/support/class/archive-client.ts';
import { Candidate } from '../../../test/support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../../test/support/class/course.ts';
import { DeskClient, type StoredSeat } from '../../../test/support/class/desk-client.ts';
import { InstructorClient } from '../../../test/support/class/instructor-client.ts';
import type { LtiPlatform } from '../../../test/support/class/lti-platform.ts';
import { type Solution, splitSolution } from '../../../test/support/class/solution.ts';
import { SMALL_CHALLENGE } from '../../../test/support/designs/challenge-runs.ts';
import { getDesignSolution } from './design-solution.ts';
import { type Recording, settle, writeJsonFixture } from './recording.ts';
import { recordTeamLab } from './team-lab.ts';
import { recordFinishedYear, recordRunningYear } from './years.ts';

const CASE = '06-somebody-elses-cluster';
const TEAM_LAB = { lab: '63-dead-storage-path', teams: 2, weight: 1 } as const;
const TOPIC = '70-223.cluster-service';
const [HOMEWORK, QUIZ, EXAM] = [0, 1, 4];
const POLL = { module: 'quorum', screen: 'quorum-disk', options: ['stays', 'moves', 'stops'] };
const CLAIM = 'https://purl.imsglobal.org/spec/lti/claim/';

export const CUSTOM_EXAM = {
  id: 'ours',
  minutes: 120,
  pass: 0.65,
  attempts: { count: 1, waitHours: 1 },
  saveAndReturn: false,
  tasks: [{ objective: TOPIC, items: 24 }],
  text: { en: { title: 'Our exam', lead: 'A custom exam.' } },
};

/** Creates the course without its last activity, which the browser adds from the sandbox. */
export function createCourse({ instructor }: Recording): Promise<CourseClient> {
  const quiz = { minutes: 120, topics: [TOPIC], questions: 5 };
  return CourseClient.create(instructor, [
    '00-first-five-minutes',
    { quiz: 'First quiz', ...quiz },
    { lab: CASE, day: 2, start: '09:00', hints: false },
    { quiz: 'Second quiz', ...quiz },
    { exam: CUSTOM_EXAM.id, weight: 3 },
    SMALL_CHALLENGE,
    TEAM_LAB,
    TEAM_LAB,
    toYearLevelId(SMALL_CHALLENGE),
  ]);
}

/** Records the work of two trainees in the course, a course in an LMS, and what the instructor sees of both. */
export async function recordCourses(
  recording: Recording,
  course: CourseClient,
  lms: LtiPlatform,
): Promise<void> {
  const { server, instructor, folder } = recording;
  const work = await recordCoursework(recording, course);
  await recordErasure(recording, course);
  const lti = await recordLtiCourse(server.url, lms);
  await settle();
  const { classes } = await instructor.request<{ classes: ClassRecord[] }>('GET', 'trainer/classes');
  const paths = [
    ...classes.map(({ id }) => `trainer/classes/${id}/gradebook`),
    ...[`${course.path}/plan`, `${course.path}/votes`, 'trainer/classes'],
  ];
  const responses: Record<string, object> = {};
  for (const path of paths) responses[path] = await instructor.request('GET', path);
  const { course: record } = await course.gradebook();
  writeJsonFixture(folder, 'courses', { course: record, ...work, ...lti, responses } satisfies CourseFixture);
  await initI18n('en');
  await loadTranslations();
  const owner = new Instructor(server.url, await instructor.signIn(server.password));
  writeFileSync(join(folder, 'course-archive.zip'), await owner.download(record));
}

async function recordCoursework(recording: Recording, course: CourseClient) {
  const {
    server: { url },
    instructor,
  } = recording;
  const ids = (await course.gradebook()).activities.map(({ id }) => id);
  const update = (index: number, change: object) =>
    instructor.request('POST', `${course.path}/activities/${ids[index]}`, change);
  const adjust = async (trainee: CourseTrainee, index: number, adjustment: Adjustment) => {
    const { id } = (await trainee.progress()).trainee;
    await instructor.request('POST', `trainer/seats/${id}/adjustments/${ids[index]}`, adjustment);
  };
  const enter = async (trainee: CourseTrainee, index: number) => (await trainee.enter(ids[index])).token;
  await update(HOMEWORK, { settings: { weight: 2, attempts: 2, dueAt: Date.now() + 7 * DAY_MS } });
  for (const index of ids.keys()) await update(index, { state: 'open' });
  const anna = await CourseTrainee.join(url, course.record.pin, 'Anna');
  const joerg = await CourseTrainee.join(url, course.record.pin, 'Jörg');

  await recordVote(recording, course, [anna, joerg]);
  const enterAsTeam = async (index: number) => [await enter(anna, index), await enter(joerg, index)];
  await recordTeamLab(url, await enterAsTeam(FINISHED_TEAM_LAB), true);
  const team = await recordTeamLab(url, await enterAsTeam(RUNNING_TEAM_LAB), false);
  await recordFinishedYear(url, await enter(anna, YEAR));
  const year = await recordRunningYear(url, await enter(joerg, YEAR));
  await joerg.play(ids[SANDBOX_LAB], 1, true);
  const copied = (await joerg.progress()).trainee.cells[SANDBOX_LAB]?.seat;
  await instructor.request('DELETE', `trainer/seats/${copied}?grade=void&reason=Copied`);
  // Added only now, so that this trainee is not placed in a team.
  await instructor.request('POST', `${course.path}/roster`, { names: ['Absent'], lockAdmission: false });

  await anna.play(ids[HOMEWORK], 1, false);
  await anna.play(ids[HOMEWORK], 2, true);
  await anna.play(ids[SANDBOX_LAB], 1, true);
  await takeExam(url, await enter(anna, QUIZ), 0);
  await takeExam(url, await enter(anna, EXAM), 1);
  await playSeat(url, await enter(anna, RUNNING_CHALLENGE), true, getDesignSolution());
  const lab = await playSeat(url, await enter(anna, RUNNING_LAB), false);

  // A restart ends the first attempt, which is graded as it stands.
  await playSeat(url, await enter(joerg, HOMEWORK), false);
  await joerg.play(ids[HOMEWORK], 2, false);
  await takeExam(url, await enter(joerg, QUIZ), 2);
  const challenge = await playSeat(url, await enter(joerg, RUNNING_CHALLENGE), false, getDesignSolution());
  const quizToken = await enter(joerg, RUNNING_QUIZ);
  await new Candidate(url, 'Jörg').setToken(quizToken).begin();
  await adjust(joerg, HOMEWORK, { extraAttempts: 1, extendedUntil: Date.now() + 14 * DAY_MS });
  await adjust(joerg, QUIZ, { override: 80, reason: 'Oral exam' });
  await adjust(joerg, EXAM, { isExcused: true });
  await update(QUIZ, { state: 'closed' });
  // Designs and years are verified in the background, which takes a while on a busy computer.
  const isVerified = async () =>
    (await course.gradebook()).rows.every(({ cells }) => cells.every((cell) => !cell?.isVerifying));
  while (!(await isVerified())) await settle();
  const yearResults = (await instructor.desks(ids[YEAR] ?? '')).map(({ row }) => row);
  return { lab, quizToken, challenge, team, year, yearResults };
}

/** An erased trainee leaves only an anonymous entry in the course's history. */
async function recordErasure({ server, instructor }: Recording, { record }: CourseClient): Promise<void> {
  const { trainee } = await (await CourseTrainee.join(server.url, record.pin, 'Erased')).progress();
  await instructor.request('DELETE', `trainer/classes/${record.id}/trainees/${trainee.id}`);
}

/** Each trainee chooses a different option of a prediction. */
async function recordVote(
  { server, instructor }: Recording,
  course: CourseClient,
  trainees: readonly CourseTrainee[],
): Promise<void> {
  const { options, ...prediction } = POLL;
  await instructor.request('POST', `${course.path}/poll`, POLL);
  for (const [index, { token }] of trainees.entries())
    await new InstructorClient(server.url)
      .setToken(token)
      .request('POST', 'course/vote', { ...prediction, choice: options[index] });
  await instructor.request('DELETE', `${course.path}/poll`);
}

async function recordLtiCourse(url: string, lms: LtiPlatform) {
  const launches: CourseFixture['launches'][number][] = [];
  const launch = async (name: string, link: string, custom: object) => {
    const claims = {
      sub: name,
      name,
      [`${CLAIM}context`]: { id: 'lms-course', title: 'LMS course' },
      [`${CLAIM}resource_link`]: { id: link, title: link },
      [`${CLAIM}custom`]: custom,
      'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint': {
        lineitem: `${lms.url}/items/${link}?type=3`,
      },
    };
    const response = await lms.launch({ claims });
    const page = response.headers.get('location') ?? (await response.text());
    const [hash = '', token = ''] = /#\/class\/\d+\?seat=([\w-]+)/.exec(page) ?? [];
    launches.push({ claims, hash });
    return token;
  };
  const lab = { level: CASE, rule: 'best' };
  const ltiLab = await playSeat(url, await launch('Running', 'lab', lab), false);
  await playSeat(url, await launch('Finished', 'lab', lab), true);
  await takeExam(
    url,
    await launch('Finished', 'exam', { exam: 'clusters-in-brief', review: 'immediate' }),
    1,
  );
  return { launches, ltiLab };
}

/** Plays all or half of a solution, by default the level's own. */
async function playSeat(
  url: string,
  token: string,
  isFinished: boolean,
  custom?: Solution,
): Promise<RunningLab> {
  const { level, seat } = await new InstructorClient(url).setToken(token).request<StoredSeat>('GET', 'seat');
  const solution = custom ?? diagnosedSolutionOf(level, seat.seed);
  const [first, remaining] = splitSolution(solution);
  const client = await DeskClient.open(url, token);
  client.play(isFinished ? solution : first);
  await settle();
  client.close();
  return { token, remaining };
}

async function takeExam(url: string, token: string, skipped: number): Promise<void> {
  const candidate = new Candidate(url, '').setToken(token);
  let seen = 0;
  await candidate.begin();
  await candidate.answerAll(1000, readQuestionBank().items, () => seen++ >= skipped);
  await candidate.act(2000, { act: 'finish' });
}
