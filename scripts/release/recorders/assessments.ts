import { FORM_LENGTH } from '#exam';
import { readParallelForms } from '../../../src/courseware/questions/parallel-forms.ts';
import type { AssessmentFixture } from '../../../test/released/fixture-types.ts';
import { Candidate } from '../../../test/support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../../test/support/class/course.ts';
import { type Recording, writeJsonFixture } from './recording.ts';

const TESTS = ['pretest', 'posttest'] as const;

/** Records a course with a roster of three. Two trainees take the pretest, and one of them the posttest. */
export async function recordAssessments({ server, instructor, folder }: Recording): Promise<void> {
  const quiz = { topics: [], questions: FORM_LENGTH, minutes: 15 };
  const course = await CourseClient.create(
    instructor,
    TESTS.map((assessment) => ({ quiz: assessment, assessment, ...quiz })),
  );
  for (const index of TESTS.keys()) await course.setState(index, 'open');
  await instructor.request('POST', `${course.path}/roster`, { names: ['Mia', 'Noah', 'Olivia'] });
  const { items } = readParallelForms();
  const trainees: AssessmentFixture['trainees'][number][] = [];
  for (const [name, scores] of Object.entries({ Mia: [3, 9], Noah: [6] })) {
    const row = (await course.gradebook()).rows.find((one) => one.name === name);
    const code = row?.code ?? '';
    const trainee = await CourseTrainee.join(server.url, course.record.pin, name, code);
    trainees.push({ name, code, token: trainee.token });
    for (const [index, correct] of scores.entries()) {
      const { token } = await trainee.enter(course.activities[index]);
      const candidate = new Candidate(server.url, name).setToken(token);
      let answered = 0;
      await candidate.begin();
      await candidate.answerAll(1000, items, () => answered++ < correct);
      await candidate.act(2000, { act: 'finish' });
    }
  }
  writeJsonFixture(folder, 'assessments', {
    course: course.record,
    trainees,
    results: await instructor.request('GET', `${course.path}/test-results`),
  } satisfies AssessmentFixture);
}
