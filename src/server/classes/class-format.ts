import { type ClassRecord, type ClassSettings, getExpiryTime, type Seat } from '#classroom';
import type { AnyClass, ClassDefinition, SeatIn } from './class-kinds.ts';

/** The stored and wire format requires the fields of a lab in every class. Other kinds use these values. */
const PLACEHOLDERS = { levelId: '', levelHash: '', levelTitles: {}, seeds: 'own', clock: 'own' } as const;

/** Converts a class from the format in which it is stored. */
export function fromClassRecord(record: ClassRecord): AnyClass {
  const { settings, ...stored } = record;
  const { levelId, levelHash, levelTitles, seeds, clock, course, exam, quiz, ...common } = settings;
  if (course !== undefined)
    return { kind: 'course', ...stored, ...common, ...course, keptUntil: getExpiryTime(record) };
  const activity = { ...stored, ...common, titles: levelTitles, seeds };
  if (exam === undefined) return { kind: 'lab', ...activity, levelId, levelHash, clock };
  const session = { ...activity, examId: levelId, resultsKeptUntil: exam.keptUntil };
  return quiz === undefined ? { kind: 'exam', ...session } : { kind: 'quiz', ...session, ...quiz };
}

/** Converts a class to the format in which it is stored and sent to browsers. */
export function toClassRecord({ id, pin, created, isLocked, ...definition }: AnyClass): ClassRecord {
  return { id, pin, created, ...(isLocked && { isLocked }), settings: toClassSettings(definition) };
}

/** Converts a seat to the format in which it is sent to browsers. */
export function toSeatRecord({ class: seatClass, ...seat }: SeatIn): Seat {
  return { ...seat, settings: toClassRecord(seatClass).settings };
}

function toClassSettings(definition: ClassDefinition): ClassSettings {
  switch (definition.kind) {
    case 'lab': {
      const { kind: _, titles, ...common } = definition;
      return { ...common, levelTitles: titles };
    }
    case 'exam': {
      const { kind: _, examId, titles, resultsKeptUntil: keptUntil, ...common } = definition;
      return { ...PLACEHOLDERS, ...common, levelId: examId, levelTitles: titles, exam: { keptUntil } };
    }
    case 'quiz': {
      const { topics, source, questionIds, questions, assessment, ...session } = definition;
      const pool = { topics, questions, ...(source && { source }), ...(questionIds && { questionIds }) };
      const quiz = { ...pool, ...(assessment && { assessment }) };
      return { ...toClassSettings({ ...session, kind: 'exam' }), quiz };
    }
    case 'course': {
      const { kind: _, activities, current, rule, isLms, gradingVersion, ...common } = definition;
      const optional = { ...(isLms && { isLms }), ...(gradingVersion && { gradingVersion }) };
      return { ...PLACEHOLDERS, ...common, course: { activities, current, rule, ...optional } };
    }
  }
}
