import {
  type AttemptMistake,
  type ClassFindings,
  type CourseReview,
  type GradebookCell,
  getLevelStorageKey,
  hasStartedInTime,
  isFinishedAttempt,
} from '#classroom';
import { toPlainText } from '#kernel';
import type { LevelText } from '#levels';
import { fillRunPlaceholders } from '#session';
import type { Course, Lab } from '../class-kinds.ts';
import type { ServerServices } from '../services.ts';
import { buildClassFindings } from './class-findings.ts';
import { loadActivities } from './course-record.ts';
import { buildGradebook } from './gradebook.ts';
import { readAnswers } from './read-answers.ts';

type Topic = { readonly titles: Readonly<Record<string, string>>; correct: number; answers: number };

/** Summarizes a course's mistakes, most frequent first, and its exam objectives, weakest first. */
export async function buildCourseReview(services: ServerServices, course: Course): Promise<CourseReview> {
  const mistakes: CourseReview['mistakes'][number][] = [];
  const topics = new Map<string, Topic>();
  const all = await loadActivities(services.store, course);
  const labs = all.filter((one) => one.kind === 'lab');
  const { activities, rows } = await buildGradebook(services, course, labs);
  for (const [index, lab] of labs.entries()) {
    const activity = activities[index];
    const started = rows.flatMap(({ cells: { [index]: cell }, grades }) =>
      activity && cell && !cell.isVerifying && hasStartedInTime(activity, cell, grades[index]) ? cell : [],
    );
    mistakes.push(...(await countMistakes(services, lab, started)));
  }
  for (const { id, kind } of all) if (kind !== 'lab') await countAnswers(services, id, topics);
  const { labs: reviewed, pending } = await buildClassFindings(services, course);
  return {
    mistakes: mistakes.sort((a, b) => b.trainees - a.trainees),
    findings: reviewed.flatMap(countFindings).sort((a, b) => b.trainees - a.trainees),
    pendingRuns: pending,
    topics: [...topics]
      .map(([id, { titles, correct, answers }]) => ({
        id,
        titles,
        answers,
        percent: Math.round((100 * correct) / answers),
      }))
      .sort((a, b) => a.percent - b.percent),
  };
}

function countFindings({ activity, runs }: ClassFindings['labs'][number]): CourseReview['findings'] {
  const names = new Map<string, Set<string>>();
  for (const { findings, trainees } of runs)
    for (const { id } of findings ?? []) names.set(id, new Set([...(names.get(id) ?? []), ...trainees]));
  return [...names].map(([id, { size }]) => ({ activity, id, trainees: size }));
}

/** @param records one cell for each trainee who started the lab, so a team counts once for each member */
async function countMistakes(
  services: ServerServices,
  lab: Lab,
  records: readonly GradebookCell[],
): Promise<CourseReview['mistakes']> {
  const finishers = records.filter(({ attempts }) => attempts.some(isFinishedAttempt));
  const found = new Map<string, { readonly mistake: AttemptMistake; readonly trainees: Set<unknown> }>();
  for (const finisher of finishers)
    for (const mistake of finisher.attempts.flatMap(({ mistakes = [] }) => mistakes)) {
      const key = `${mistake.kind} ${mistake.id}`;
      const entry = found.get(key) ?? { mistake, trainees: new Set() };
      found.set(key, entry);
      entry.trainees.add(finisher);
    }
  const common = { activity: lab.id, participants: records.length };
  const waiting = records.length - finishers.length;
  const unfinished =
    waiting === 0 ? [] : [{ ...common, kind: 'unfinished', titles: {}, trainees: waiting } as const];
  if (found.size === 0) return unfinished;
  const level = await services.store.level(getLevelStorageKey(lab));
  const texts = Object.entries(level?.texts ?? {});
  const made = [...found.values()].map(({ mistake, trainees }) => ({
    ...common,
    kind: mistake.kind,
    titles: Object.fromEntries(texts.map(([language, text]) => [language, nameSubject(mistake, text)])),
    trainees: trainees.size,
  }));
  return [...unfinished, ...made];
}

export function nameSubject({ kind, id }: AttemptMistake, { objectives, causes, twists }: LevelText): string {
  const text = kind === 'unmetObjective' ? objectives[id]?.title : (causes?.[id]?.summary ?? twists?.[id]);
  return toPlainText(fillRunPlaceholders(text ?? id, null));
}

/** Adds the answers in a quiz or exam to `topics`. */
async function countAnswers(services: ServerServices, classId: string, topics: Map<string, Topic>) {
  for (const { objective, objectiveTitles: titles, isCorrect } of await readAnswers(services, classId)) {
    const topic = topics.get(objective) ?? { titles, correct: 0, answers: 0 };
    topics.set(objective, topic);
    topic.answers += 1;
    topic.correct += Number(isCorrect);
  }
}
