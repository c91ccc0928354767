import { basename, join } from 'node:path';
import {
  type Exam,
  type ExamLab,
  examSchema,
  levelPools,
  listObjectiveCaseStudyIds,
  listPool,
  type QuestionBank,
} from '#exam';
import { normalizeFileName } from '#files';
import { err, ok, type Result } from '#kernel';
import { type LevelError, LevelErrorCollector, parseWithSchema } from '#levels';
import { listYamlFiles } from '../folders.ts';
import { levelsRoot, listBuiltInLevelIds, readLevelListing } from '../load-level.ts';
import { listExamPerformanceTasks } from '../load-task.ts';
import { readYamlFile } from '../yaml-source.ts';
import { examsRoot, OBJECTIVES_FILE } from './read-questions.ts';

type ReadResult<T> = Result<T, readonly LevelError[]>;

/**
 * Lists the built-in levels that an exam can draw: the labs, followed by the performance tasks. Levels that
 * start with the coach on are excluded unless they set `examLab`. Design challenges are always excluded.
 */
export const listBuiltInLabs = (): readonly ExamLab[] => [
  ...listBuiltInLevelIds().flatMap((level) => readExamLabIfEligible(join(levelsRoot, level))),
  ...listExamPerformanceTasks(),
];

/** Returns a level folder as a list with one exam lab, or an empty list if the level is not eligible. */
export function readExamLabIfEligible(folder: string): readonly ExamLab[] {
  const {
    id,
    coach,
    challenge,
    examLab = coach !== 'on',
    examMinutes,
    certification = [],
    course,
  } = readLevelListing(folder);
  // Exam tasks look up a level by folder name, so the ID must match it.
  return id !== basename(folder) ||
    examLab === false ||
    challenge !== undefined ||
    typeof course?.minutes !== 'number' ||
    !Array.isArray(certification)
    ? []
    : [{ level: id, objectives: certification, minutes: examMinutes ?? course.minutes }];
}

export const listExamFiles = (folder: string): readonly string[] =>
  listYamlFiles(folder).filter((path) => normalizeFileName(basename(path)) !== OBJECTIVES_FILE);

/** Reads and checks the built-in exams, or returns all of their errors. */
export function readBuiltInExams(stock: Omit<QuestionBank, 'exams'>): ReadResult<readonly Exam[]> {
  const exams: Exam[] = [];
  const errors: LevelError[] = [];
  for (const path of listExamFiles(examsRoot)) {
    const read = readExam(path, stock);
    if (read.ok) exams.push(read.value);
    else errors.push(...read.error);
  }
  return errors.length > 0 ? err(errors) : ok(exams);
}

/** The time allowed for reading a case study and answering its questions. */
const CASE_STUDY_MINUTES = 5;

/** Reads an exam and checks that it has enough questions, labs, performance tasks and time. */
export function readExam(
  path: string,
  { objectives, items, rooms }: Omit<QuestionBank, 'exams'>,
): ReadResult<Exam> {
  const file = readYamlFile(path);
  if (file.problems.length > 0) return err(file.problems);
  const errors = new LevelErrorCollector(([, ...rest]) => file.locate(rest));
  const exam = parseWithSchema(examSchema, file.value, ['exam'], errors);
  if (exam === null) return err(errors.list);
  const id = basename(normalizeFileName(path), '.yaml');
  if (exam.id !== id) errors.add(['exam', 'id'], 'name.folder', { id: exam.id, folder: id });
  if (Object.keys(exam.text).length === 0) errors.add(['exam', 'text'], 'key.missing', { key: 'en' });
  if (
    exam.tasks.every(
      (task) => task.items + task.rooms + (task.cases ?? 0) + (task.performanceTasks ?? 0) === 0,
    )
  )
    errors.add(['exam', 'tasks', 0, 'items'], 'value.range', { bound: '≥', limit: 1, found: 0 });
  const known = objectives.map((objective) => objective.id);
  let requiredMinutes = 0;
  for (const [index, task] of exam.tasks.entries()) {
    const at = ['exam', 'tasks', index] as const;
    const { objective } = task;
    if (!known.includes(objective)) {
      const params = { what: 'objective', name: objective, known: known.join(', ') };
      errors.add([...at, 'objective'], 'name.unknown', params);
      continue;
    }
    const available = {
      items: items.filter((item) => item.objective === objective && item.study === undefined).length,
      cases: listObjectiveCaseStudyIds(items, objective).length,
      rooms: listPool(rooms, 'rooms', objective).length,
      performanceTasks: listPool(rooms, 'performanceTasks', objective).length,
    };
    for (const kind of ['items', 'cases', ...levelPools] as const)
      if ((task[kind] ?? 0) > available[kind])
        errors.add([...at, kind], 'value.range', {
          bound: '≤',
          limit: available[kind],
          found: task[kind] ?? 0,
        });
    for (const pool of levelPools) {
      const longestFirst = listPool(rooms, pool, objective).toSorted((a, b) => b.minutes - a.minutes);
      requiredMinutes += longestFirst.slice(0, task[pool] ?? 0).reduce((sum, one) => sum + one.minutes, 0);
    }
    requiredMinutes += task.items / 2 + (task.cases ?? 0) * CASE_STUDY_MINUTES;
  }
  // A prepared candidate must be able to finish, assuming 30 seconds per question and the longest labs.
  if (exam.minutes < requiredMinutes)
    errors.add(['exam', 'minutes'], 'value.range', {
      bound: '≥',
      limit: Math.ceil(requiredMinutes),
      found: exam.minutes,
      cause: 'shortExam',
    });
  return errors.list.length > 0 ? err(errors.list) : ok(exam);
}
