import { basename, join } from 'node:path';
import { type Exam, type ExamRoom, examSchema, type Stock, studiesOf } from '#exam';
import { normalFileName } from '#files';
import { err, ok, type Result } from '#kernel';
import { checkShape, type LevelError, LevelErrors, type WrittenLevel } from '#levels';
import { pathIn, yamlFilesIn } from '../folders.ts';
import { builtInLevels, levelsRoot } from '../load-level.ts';
import { readYamlFile } from '../yaml-source.ts';
import { examsRoot, OBJECTIVES } from './read-items.ts';

type Read<T> = Result<T, readonly LevelError[]>;

/** Lists the built-in levels that can be exam labs. Levels that start with the coach on are excluded. */
export const examRooms = (): readonly ExamRoom[] =>
  builtInLevels().flatMap((level) => examRoom(join(levelsRoot, level)));

/** Returns a level folder as a list with one exam lab, or an empty list if the level is not eligible. */
export function examRoom(folder: string): readonly ExamRoom[] {
  // Errors in the level are reported when it is compiled.
  const {
    id,
    coach,
    certification = [],
    course,
  } = (readYamlFile(pathIn(folder, 'level.yaml')).value ?? {}) as Partial<WrittenLevel>;
  // Exam tasks look up a level by folder name, so the ID must match it.
  return id !== basename(folder) ||
    coach === 'on' ||
    typeof course?.minutes !== 'number' ||
    !Array.isArray(certification)
    ? []
    : [{ level: id, objectives: certification, minutes: course.minutes }];
}

export const examFilesIn = (folder: string): readonly string[] =>
  yamlFilesIn(folder).filter((path) => normalFileName(basename(path)) !== OBJECTIVES);

/** The built-in exams, or their errors. */
export function readExams(stock: Omit<Stock, 'exams'>): Read<readonly Exam[]> {
  const exams: Exam[] = [];
  const wrong: LevelError[] = [];
  for (const path of examFilesIn(examsRoot)) {
    const read = readExam(path, stock);
    if (read.ok) exams.push(read.value);
    else wrong.push(...read.error);
  }
  return wrong.length > 0 ? err(wrong) : ok(exams);
}

/** The time allowed for reading a case study and answering its questions. */
const CASE_MINUTES = 5;

/** Reads an exam and checks that it has enough questions, labs and time. */
export function readExam(path: string, { objectives, items, rooms }: Omit<Stock, 'exams'>): Read<Exam> {
  const file = readYamlFile(path);
  if (file.problems.length > 0) return err(file.problems);
  const errors = new LevelErrors(([, ...rest]) => file.locate(rest));
  const exam = checkShape(examSchema, file.value, ['exam'], errors);
  if (exam === null) return err(errors.list);
  const id = basename(normalFileName(path), '.yaml');
  if (exam.id !== id) errors.add(['exam', 'id'], 'name.folder', { id: exam.id, folder: id });
  if (Object.keys(exam.text).length === 0) errors.add(['exam', 'text'], 'key.missing', { key: 'en' });
  if (exam.tasks.every((task) => task.items + task.rooms + (task.cases ?? 0) === 0))
    errors.add(['exam', 'tasks', 0, 'items'], 'value.range', { bound: '≥', limit: 1, found: 0 });
  const known = objectives.map((objective) => objective.id);
  let longest = 0;
  for (const [index, task] of exam.tasks.entries()) {
    const at = ['exam', 'tasks', index] as const;
    const { objective } = task;
    if (!known.includes(objective)) {
      const params = { what: 'objective', name: objective, known: known.join(', ') };
      errors.add([...at, 'objective'], 'name.unknown', params);
      continue;
    }
    const own = rooms.filter((room) => room.objectives.includes(objective));
    const there = {
      items: items.filter((item) => item.objective === objective && item.study === undefined).length,
      cases: studiesOf(items, objective).length,
      rooms: own.length,
    };
    for (const kind of ['items', 'cases', 'rooms'] as const)
      if ((task[kind] ?? 0) > there[kind])
        errors.add([...at, kind], 'value.range', { bound: '≤', limit: there[kind], found: task[kind] ?? 0 });
    const minutes = own.map((room) => room.minutes).toSorted((a, b) => b - a);
    longest += minutes.slice(0, task.rooms).reduce((sum, one) => sum + one, 0);
    longest += task.items / 2 + (task.cases ?? 0) * CASE_MINUTES;
  }
  // A prepared candidate must be able to finish, assuming 30 seconds per question and the longest labs.
  if (exam.minutes < longest)
    errors.add(['exam', 'minutes'], 'value.range', {
      bound: '≥',
      limit: Math.ceil(longest),
      found: exam.minutes,
    });
  return errors.list.length > 0 ? err(errors.list) : ok(exam);
}
