import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadBuiltInLevelOrTask, readLearningModules, readQuestionBank } from '#courseware';
import { levelPools, listPool, type QuestionBank } from '#exam';
import {
  BUILD_PARTS_FILE,
  type BuildPart,
  type BuildParts,
  isCoursePackage,
  type LmsPackageConfig,
  listPackageSections,
} from '#lms';
import { listArchiveFiles, loadArchivedQuestionBanks } from '#released';
import { getLevelActivity } from '#session';
import { DIST_FOLDER } from './game-server.ts';

export const readBuildParts = (): BuildParts =>
  JSON.parse(readFileSync(join(DIST_FOLDER, BUILD_PARTS_FILE), 'utf8'));

/** Lists the files of the built game that a package can use, apart from its launch page. */
export async function listPackageFiles(
  build: BuildParts,
  config: LmsPackageConfig,
): Promise<readonly string[]> {
  const sections = listPackageSections(config);
  const hasExams = sections.includes('practice');
  const levelIds = [...config.levels, ...(hasExams ? await listExamLevels(config.exam) : [])];
  const parts: BuildPart[] = [
    ...sections.map((section) => `section/${section}` as const),
    ...(isCoursePackage(config) ? listCourseParts(build) : listContentParts(config, levelIds)),
  ];
  const archived = await listArchiveFiles({ levelIds, hasExams });
  const files = [
    ...build.core,
    ...parts.flatMap((part) => build.parts[part] ?? []),
    ...archived.map((name) => `assets/archive/${name}`),
  ];
  return [...new Set(files)].sort();
}

const listCourseParts = ({ parts }: BuildParts) => Object.keys(parts) as BuildPart[];

function listContentParts({ levels, outline }: LmsPackageConfig, levelIds: readonly string[]): BuildPart[] {
  const modules =
    outline === undefined
      ? []
      : readLearningModules().filter(({ id }) => outline.steps.some((step) => step.startsWith(`${id}/`)));
  // An introduction can show the rack of any level.
  const racks = modules
    .flatMap(({ introduction }) => introduction)
    .flatMap(({ figure }) => (figure !== undefined && 'rack' in figure ? figure.rack : []));
  const layouts = levels
    .flatMap((id) => loadBuiltInLevelOrTask(id) ?? [])
    .map((level) => getLevelActivity(level).layout);
  return [
    ...[...levelIds, ...racks].map((id) => `level/${id}` as const),
    ...modules.map(({ id }) => `module/${id}` as const),
    ...(layouts.includes('workbench') ? (['challenges'] as const) : []),
  ];
}

/** Lists the labs and performance tasks that an exam, or any exam, can have drawn in this or an earlier release. */
async function listExamLevels(examId: string | null): Promise<readonly string[]> {
  const banks: QuestionBank[] = [readQuestionBank()];
  for await (const bank of loadArchivedQuestionBanks()) banks.push(bank);
  return banks.flatMap(({ exams, rooms }) =>
    exams
      .filter(({ id }) => examId === null || id === examId)
      .flatMap(({ tasks }) => tasks)
      .flatMap((task) =>
        levelPools.flatMap((pool) => (task[pool] ? listPool(rooms, pool, task.objective) : [])),
      )
      .map(({ level }) => level),
  );
}
