import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { pollUntil } from '../../support/class/crash-test.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { InProcessVerifier, startTestServer, type TestServer } from '../../support/class/test-server.ts';
import { type BenchSection, median } from '../measure.ts';

const LABS = 18;
const QUIZZES = 2;
const QUIZ = { quiz: 'Storage', topics: ['70-284.storage'], questions: 10, minutes: 15, review: 'immediate' };
const ROUNDS = 15;
const LEVEL = '00-first-five-minutes';

class CountingVerifier extends InProcessVerifier {
  requests = 0;

  override request<T>(...question: Parameters<InProcessVerifier['request']>): Promise<T> {
    this.requests += 1;
    return super.request(...question);
  }
}

/** Creates a course in which everyone has finished everything. One lab run is played, and its result is copied. */
async function createFinishedCourse(
  { trainer, url, store }: TestServer,
  size: number,
): Promise<CourseClient> {
  const course = await CourseClient.create(trainer, [
    ...Array(LABS).fill(LEVEL),
    ...Array(QUIZZES).fill(QUIZ),
  ]);
  for (const index of course.activities.keys()) await course.setState(index, 'open');
  const [labs, quizzes] = [course.activities.slice(0, LABS), course.activities.slice(LABS)];
  let played: DeskClient | undefined;
  for (let number = 1; number <= size; number += 1) {
    const trainee = await CourseTrainee.join(url, course.record.pin, `Trainee ${number}`);
    for (const quiz of quizzes) {
      const candidate = new Candidate(url, '').setToken((await trainee.enter(quiz)).token);
      await candidate.begin();
      await candidate.act(1000, { act: 'finish' });
      await candidate.result();
    }
    await trainer.unlock(course.record.id);
    for (const lab of labs) {
      const { token } = await trainee.enter(lab);
      if (played !== undefined) continue;
      played = await DeskClient.open(url, token);
      played.playSolution();
    }
  }
  const source = played?.seat.id ?? '';
  await pollUntil(async () => (await store.results.ofSeat(source)).length > 0, 'a verified run');
  played?.close();
  for (const lab of labs)
    for (const [table, columns] of Object.entries({
      states: 'seats.class, body',
      attempt_results: 'attempt, seats.class, body',
    }))
      await store.database.all(
        `insert into ${table} select seats.id, ${columns} from seats, ${table} as source
          where seats.class = $1 and source.seat = $2 and seats.id <> $2`,
        lab,
        source,
      );
  return course;
}

async function timeGradebook(course: CourseClient): Promise<number> {
  const start = performance.now();
  const { rows } = await course.gradebook();
  const elapsed = performance.now() - start;
  if (rows.some(({ cells }) => cells.some((cell) => cell?.percent == null)))
    throw new Error('The gradebook has an empty cell');
  return elapsed;
}

/** Compares the time to fetch a full gradebook of 300 trainees with that for 30 trainees. */
export const gradebookBenchmark: BenchSection = {
  name: 'gradebook',
  run: async () => {
    const verifier = new CountingVerifier();
    const server = await startTestServer({ verifier });
    try {
      const courses = [await createFinishedCourse(server, 30), await createFinishedCourse(server, 300)];
      const requestsBefore = verifier.requests;
      const times: number[][] = [[], []];
      for (let round = 0; round < ROUNDS; round += 1)
        for (const [index, course] of courses.entries()) times[index]?.push(await timeGradebook(course));
      const [small = 0, large = 0] = times.map(median);
      return [
        {
          name: `Gradebook with ${LABS} labs and ${QUIZZES} quizzes: 300 vs. 30 trainees`,
          value: large / small,
          unit: 'x',
          limit: 12,
          sense: 'at most',
          detail: `${large.toFixed(0)} ms vs. ${small.toFixed(0)} ms`,
        },
        {
          name: 'Runs replayed',
          value: verifier.requests - requestsBefore,
          unit: '',
          limit: 0,
          sense: 'at most',
          detail: `${2 * ROUNDS} requests`,
        },
      ];
    } finally {
      await server.close();
    }
  },
};
