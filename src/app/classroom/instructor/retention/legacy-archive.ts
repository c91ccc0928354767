import { levelIndex } from 'virtual:levels';
import { strFromU8 } from 'fflate';
import { parseYaml } from '#authoring';
import {
  type CoursePlan,
  type GradingRule,
  gradingRules,
  type LegacyActivity,
  type LegacyArchive,
  MAX_DISPLAY_NAME_LENGTH,
  type PlannedActivity,
  readPlan,
} from '#classroom';
import type { SignedExamEvidence } from '#exam';
import { ARCHIVE_FILES, ArchiveError, type ReadFiles, type ReportProgress } from './archive-files.ts';
import { LegacyLabFiles } from './legacy-runs.ts';
import { type LegacyWorkbook, readLegacyWorkbook, type WorkbookAttempt } from './legacy-workbook.ts';

/** One activity's part of the archive. */
interface Column {
  readonly workbook: LegacyWorkbook;
  readonly index: number;
  readonly rows: readonly WorkbookAttempt[];
  readonly files: ReadonlyMap<string, unknown>;
  /** The grading rules that the activity may have had. */
  readonly rules: readonly GradingRule[];
}

type Work = Pick<LegacyActivity, 'played' | 'grading' | 'runs' | 'papers'>;

const LAB_HEADING_PATTERN = /^\S+ \d+: /;

/** Reads an archive from release 265d97c9, which has a workbook, saves, evidence and possibly a plan. */
export async function readLegacyArchive(
  readFiles: ReadFiles,
  fileName: string,
  onProgress: ReportProgress,
): Promise<LegacyArchive> {
  const [workbookFile] = readFiles((path) => path === ARCHIVE_FILES.workbook).values();
  const [planFile] = readFiles((path) => path === ARCHIVE_FILES.plan).values();
  if (workbookFile === undefined) throw new ArchiveError();
  const workbook = await readLegacyWorkbook(workbookFile);
  const plan = planFile && parsePlan(planFile, workbook);
  const activities: Omit<LegacyActivity, 'isAssigned'>[] = [];
  for (const [index, heading] of workbook.activities.entries()) {
    const files = [...readFiles((path) => path.endsWith('.json') && Number.parseInt(path, 10) === index + 1)];
    const column: Column = {
      workbook,
      index,
      rows: workbook.attempts.filter(({ activity }) => activity === heading),
      files: new Map(files.map(([path, content]) => [path, JSON.parse(strFromU8(content))])),
      rules: plan ? [plan.rule] : gradingRules,
    };
    const title = heading.slice(heading.indexOf(': ') + 2);
    const planned = plan?.activities[index] ?? guessActivity(heading, title, column.rows);
    const report = (share: number) => onProgress(index + share, workbook.activities.length);
    activities.push({
      planned,
      title,
      ...('lab' in planned ? await readLab(column, report) : readExam(column)),
    });
  }
  const assigned = findAssigned(workbook, activities);
  // Only a class or an exam session lacks a plan and has one activity. An LMS course also lacks a plan.
  const isSingle = activities.length === 1 && activities[0]?.grading.rule === undefined;
  return {
    format: 'cluster-room-legacy-archive',
    title:
      plan?.title ??
      (fileName
        .replace(/( ?\(\d+\))?\.zip$/i, '')
        .slice(0, MAX_DISPLAY_NAME_LENGTH)
        .trim() ||
        fileName),
    rule: plan?.rule ?? (isSingle ? null : 'best'),
    trainees: workbook.trainees.map(({ name }) => name),
    activities: activities.map((activity, index) => ({ ...activity, isAssigned: assigned.has(index) })),
  };
}

function parsePlan(file: Uint8Array, { activities }: LegacyWorkbook): CoursePlan {
  const plan = readPlan(parseYaml(strFromU8(file), ARCHIVE_FILES.plan, 'mixed'), 'en');
  if (!plan.ok || plan.value.activities.length !== activities.length) throw new ArchiveError();
  return plan.value;
}

function guessActivity(heading: string, title: string, [row]: readonly WorkbookAttempt[]): PlannedActivity {
  if (!LAB_HEADING_PATTERN.test(heading)) return { exam: row?.levelId ?? title.slice(0, 80) };
  const level = levelIndex.find(({ text }) => Object.values(text).some((one) => one.title === title));
  return { lab: row?.levelId ?? level?.id ?? title.slice(0, 80) };
}

function readExam({ workbook, files }: Column): Work {
  const papers = ([...files.values()] as SignedExamEvidence[]).map((evidence) => ({
    trainee: workbook.trainees.findIndex(({ name }) => name === evidence.held.candidate),
    evidence,
  }));
  return { grading: {}, runs: [], papers };
}

async function readLab(column: Column, onProgress: (share: number) => void): Promise<Work> {
  const { workbook, index, rows, rules } = column;
  const files = new LegacyLabFiles(column.files);
  const runs: LegacyActivity['runs'] = [];
  let possibleRules = rules;
  for (const [trainee, { name, grades }] of workbook.trainees.entries()) {
    const own = rows.filter((row) => row.name === name);
    if (own.length === 0) continue;
    onProgress(trainee / workbook.trainees.length);
    // Let the browser paint the progress.
    await new Promise((resolve) => setTimeout(resolve));
    const { seed, attempts } = files.take(name, own);
    runs.push({ trainee, seed, attempts });
    const points = attempts.flatMap(({ result }, at) =>
      result?.report && !own[at]?.ungraded ? [result.points] : [],
    );
    const gradeUnder = {
      best: points.toSorted((a, b) => a - b).at(-1),
      first: points[0],
      latest: points.at(-1),
    };
    possibleRules = possibleRules.filter((rule) => (gradeUnder[rule] ?? null) === grades[index]);
  }
  const [rule] = possibleRules;
  if (rule === undefined) throw new ArchiveError();
  // The archive has no due date or closing time, so choose the latest one that excludes the same attempts.
  const justBefore = (reason: WorkbookAttempt['ungraded']) => {
    const ends = rows.flatMap(({ ungraded, endedAt }) => (ungraded === reason ? (endedAt ?? []) : []));
    return ends.length === 0 ? undefined : Math.min(...ends) - 1;
  };
  const grading = {
    rule: rule === rules[0] ? undefined : rule,
    dueAt: justBefore('overdue'),
    closedAt: justBefore('closed'),
  };
  return { played: files.played, grading, runs, papers: [] };
}

/**
 * Returns the indexes of the activities that counted toward the totals. The totals reveal how many there were.
 * Activities that anyone had started are chosen first, and then the earliest of the others.
 */
function findAssigned(workbook: LegacyWorkbook, work: readonly Work[]): ReadonlySet<number> {
  const { activities, trainees, attempts } = workbook;
  const started = new Set(attempts.map(({ activity }) => activity));
  // Quizzes can share a heading, and one that is still in progress has no file.
  const isStarted = work.map(({ runs, papers }, index) => {
    const heading = activities[index] ?? '';
    return (
      runs.length + papers.length > 0 ||
      (started.has(heading) && activities.indexOf(heading) === activities.lastIndexOf(heading))
    );
  });
  const ranked = [...work.keys()].sort((a, b) => Number(isStarted[b]) - Number(isStarted[a]));
  for (let count = isStarted.filter(Boolean).length; count <= ranked.length; count++) {
    const hasSameTotals = trainees.every(({ total, grades }) => {
      const sum = grades.reduce<number>((all, grade) => all + (grade ?? 0), 0);
      return total === (count === 0 ? null : Math.round((sum / count) * 10) / 10);
    });
    if (hasSameTotals) return new Set(ranked.slice(0, count));
  }
  throw new ArchiveError();
}
