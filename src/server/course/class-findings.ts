import {
  type ClassFindings,
  type Gradebook,
  getLabActivity,
  hasStartedInTime,
  isAssigned,
  isGradableAttempt,
  type ReviewedRun,
} from '#classroom';
import { mapValues } from '#kernel';
import { type AnyClass, type Course, isPretest, type Lab } from '../classes/class-kinds.ts';
import { findCourseOf } from '../history/history-store.ts';
import type { ServerServices } from '../services.ts';
import type { SeatAttempt } from '../store/attempt-analyses.ts';
import { withRunSeats } from '../team/team-seats.ts';
import { getAttemptKey } from '../verifier/attempt-analyzer.ts';
import { listActivitySeats } from './activity-seats.ts';
import { loadActivities } from './course-record.ts';
import { buildGradebook } from './gradebook.ts';
import { readAnswers } from './read-answers.ts';

interface Attempt extends SeatAttempt {
  readonly trainees: string[];
}

/** Lists the gradebook's attempts at a lab, each with the trainees who took part in it. */
async function listAttempts(
  { store }: ServerServices,
  course: Course | null,
  lab: Lab,
  { activities, rows }: Gradebook,
): Promise<readonly Attempt[]> {
  const index = activities.findIndex(({ id }) => id === lab.id);
  const links =
    course === null
      ? rows.map(({ id }) => ({ seat: id, classId: lab.id, trainee: id }))
      : await listActivitySeats(store.db, 'class', lab.id);
  const seats = new Map((await withRunSeats(store.db, lab, links)).map((one) => [one.trainee, one]));
  const attempts = new Map<string, Attempt>();
  for (const { id, name, cells, grades } of rows) {
    const [activity, cell] = [activities[index], cells[index]];
    if (!activity || !cell || !hasStartedInTime(activity, cell, grades[index])) continue;
    for (const result of cell.attempts.filter(isGradableAttempt)) {
      if (seats.get(id)?.activity?.[result.attempt] === false) continue;
      const key = getAttemptKey({ seat: cell.seat, result });
      const attempt = attempts.get(key) ?? { seat: cell.seat, result, trainees: [] };
      attempts.set(key, attempt);
      attempt.trainees.push(name);
    }
  }
  return [...attempts.values()];
}

function listUnstarted(lab: Lab, { activities, rows }: Gradebook): readonly string[] {
  const index = activities.findIndex(({ id }) => id === lab.id);
  const activity = activities[index];
  if (activity === undefined || !isAssigned(activity)) return [];
  return rows.flatMap(({ name, cells, grades }) =>
    hasStartedInTime(activity, cells[index], grades[index]) ? [] : name,
  );
}

async function listQuestions(services: ServerServices, { activities, rows }: Gradebook) {
  const questions = new Map<
    string,
    ClassFindings['questions'][number] & Record<'askedOf' | 'missedBy', string[]>
  >();
  for (const [index, { id, kind }] of activities.entries()) {
    if (kind === 'lab') continue;
    const names = new Map(rows.map(({ name, cells }) => [cells[index]?.seat, name]));
    for (const { seat, question, objectiveTitles, isCorrect } of await readAnswers(services, id)) {
      const name = names.get(seat);
      if (name === undefined) continue;
      const entry = questions.get(question.id) ?? {
        id: question.id,
        titles: mapValues(question.text, (text) => text.question),
        objective: question.objective,
        objectiveTitles,
        page: question.reference?.handbook,
        fact: question.reference?.facts[0],
        askedOf: [],
        missedBy: [],
      };
      questions.set(question.id, entry);
      entry.askedOf.push(name);
      if (!isCorrect) entry.missedBy.push(name);
    }
  }
  return [...questions.values()];
}

async function listVotes({ store }: ServerServices, { course, rows }: Gradebook) {
  const names = new Map(rows.map(({ id, name }) => [id, name]));
  const votes = await store.db.selectFrom('votes').selectAll().where('class', '=', course.id).execute();
  return votes.flatMap(({ seat, module, screen, choice }) => {
    const trainee = names.get(seat);
    return trainee === undefined ? [] : { module, screen, choice, trainee };
  });
}

/** Collects the findings, answers and votes of a course or one activity. Every name comes from the gradebook. */
export async function buildClassFindings(services: ServerServices, record: AnyClass): Promise<ClassFindings> {
  const { store, analyzer } = services;
  const course = await findCourseOf(store, record);
  const assigned = await loadActivities(store, record);
  const activities = assigned.filter((one) =>
    one.kind === 'lab' ? getLabActivity(one).score === 'downtime' : !isPretest(one),
  );
  const pretests = await Promise.all(assigned.filter(isPretest).map(({ id }) => readAnswers(services, id)));
  const gradebook = await buildGradebook(services, course ?? record, activities);
  const requested = [];
  for (const lab of activities.filter((one) => one.kind === 'lab'))
    requested.push({ lab, attempts: await listAttempts(services, course, lab, gradebook) });
  const [questions, votes, analyses] = await Promise.all([
    listQuestions(services, gradebook),
    listVotes(services, gradebook),
    analyzer.request(requested.flatMap(({ attempts }) => attempts)),
  ]);
  const all = [...analyses.values()];
  return {
    labs: requested.map(({ lab, attempts }) => ({
      activity: lab.id,
      levelId: lab.levelId,
      unstarted: listUnstarted(lab, gradebook),
      runs: attempts.map((one): ReviewedRun => {
        const { attempt, row, score, ending } = one.result;
        const { findings = null, ...progress } = analyses.get(getAttemptKey(one))?.analysis ?? {};
        return {
          seat: one.seat,
          attempt,
          trainees: one.trainees,
          isCompleted: score !== null && score.medal !== 'none',
          endMs: row?.now ?? 0,
          ...progress,
          // A trainee who restarts has not left the remaining work undone.
          findings: ending === 'restarted' ? (findings?.filter(({ action }) => action) ?? null) : findings,
        };
      }),
    })),
    questions,
    pretestMisses: pretests.flat().filter(({ isCorrect }) => !isCorrect).length,
    votes,
    pending: all.filter(({ isPending }) => isPending).length,
    failed: all.filter(({ isPending, analysis }) => !isPending && analysis === null).length,
  };
}
