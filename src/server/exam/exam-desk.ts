import type { ClassRecord } from '#classroom';
import { afterActs, type CandidateRow, type HeldOverview, isDone, type NewHeldExam } from '#exam';
import { titlesOf } from '../new-class.ts';
import { Refusal } from '../requests.ts';
import { newId, newPin } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import { type ExamSource, fullPaper } from './full-paper.ts';
import type { HeldExams } from './held-exams.ts';
import type { Marks } from './marks.ts';

const DAY_MS = 24 * 3_600_000;

/** Creates an exam session, which is stored as a class with exam settings. */
export async function makeExam(
  store: ClassStore,
  exams: HeldExams,
  source: ExamSource,
  wanted: NewHeldExam,
): Promise<ClassRecord> {
  if (wanted.until <= wanted.from || wanted.until <= exams.now()) throw new Refusal(400, 'wrongWindow');
  const paper = fullPaper(source, wanted.examId);
  if (paper === null) throw new Refusal(404, 'noExam', wanted.examId);
  const settings = {
    title: wanted.title,
    levelId: wanted.examId,
    levelHash: '',
    levelTitles: titlesOf(paper.exam.text),
    seeds: wanted.draw,
    clock: 'own' as const,
    exam: { keptUntil: wanted.until + wanted.keptDays * DAY_MS },
  };
  const id = newId();
  await exams.store.addExam(id, wanted, JSON.stringify(paper));
  for (;;) {
    const made = { id, pin: newPin(), created: exams.now(), settings };
    if (await store.addClass(made)) return made;
  }
}

/** Returns the status of every candidate in an exam session, and grades those who have finished. */
export async function examOverview(
  store: ClassStore,
  exams: HeldExams,
  marks: Marks,
  { id, pin, isLocked }: ClassRecord,
): Promise<HeldOverview> {
  const [settings, { exam, levels }] = await Promise.all([exams.settings(id), exams.paper(id)]);
  const [seats, asked, records] = await Promise.all([
    store.seatsOf(id),
    store.askedFor(id),
    exams.store.candidates(id),
  ]);
  const candidates: CandidateRow[] = [];
  for (const seat of seats) {
    const record = records.get(seat.id);
    if (record === undefined) continue;
    const arrived = await exams.arrived(seat.id);
    const { sitting, items } = await exams.sentPaper(id, record);
    const { result, unverified } = await marks.gradingOf(seat);
    candidates.push({
      id: seat.id,
      name: seat.name,
      isAskedFor: asked.has(seat.id),
      now: exams.standing(record, settings, exam, arrived),
      heard: record.heard,
      done: afterActs(sitting, arrived.acts).tasks.filter((task) => isDone(task, items)).length,
      tasks: sitting.tasks.length,
      points: result?.evidence.result.points ?? null,
      isPassed: result?.evidence.result.isPassed ?? false,
      unverified: unverified.map((task) => ({ task, titles: titlesOf(levels[task]?.texts ?? {}) })),
    });
  }
  const { title, from, until, password, draw } = settings;
  return {
    facts: { title, exam, from, until, password, draw },
    pin,
    clock: exams.now(),
    candidates,
    isLocked: isLocked === true,
    isReviewHeld: await exams.isReviewHeld(id),
    appeals: await exams.store.appeals(id),
    withdrawn: await exams.store.withdrawn(id),
  };
}
