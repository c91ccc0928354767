import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { zipSync } from 'fflate';
import { loadLevel, type UsageError } from '#courseware';
import { getPassGrade, PASS_SCORE } from '#exam';
import { selectTranslation, translatedLanguageIds } from '#i18n/languages';
import { BUILD_PARTS_FILE, computePackageResult, type LmsPackageConfig, type ScormVersion } from '#lms';
import { getLevelActivity } from '#session';
import { DIST_FOLDER } from './game-server.ts';
import { exitCodes, type Output, reportLevelErrors, reportUsageError } from './output.ts';
import { findPackageContent, type PackageContent } from './scorm-content.ts';
import { listPackageFiles, readBuildParts } from './scorm-files.ts';
import { generateManifestXml } from './scorm-manifest.ts';
import { writeOutputFile } from './write-output-file.ts';

export interface ScormOptions {
  readonly version: ScormVersion;
  readonly language: string;
  readonly out?: string;
  readonly passMark?: number;
  readonly oneSitting?: boolean;
  readonly grading: '1' | '2';
}

const PAGE = 'index.html';

/** Runs `scorm`, which packages a level, a module, a plan, an exam or the whole course. */
export async function runScormCommand(name: string, options: ScormOptions, output: Output): Promise<number> {
  const content = findPackageContent(name);
  if (!content.ok)
    return 'message' in content.error
      ? reportUsageError(output, content.error)
      : reportLevelErrors(output, content.error);
  const { id, titles, notes = [], warnings = [], ...parts } = content.value;
  reportLevelErrors(output, warnings);
  const problem = findUsageError(content.value, options);
  if (problem !== null) return reportUsageError(output, problem);
  const { version, language, passMark, oneSitting, grading } = options;
  const config: LmsPackageConfig = {
    ...parts,
    version,
    language,
    grading: grading === '1' ? 1 : 2,
    ...(passMark !== undefined && { passMark }),
    ...(oneSitting && { isOneSitting: true }),
  };
  const out = resolve(options.out ?? `${id}-scorm-${version}.zip`);
  const bytes = await createPackage(config, { id, title: selectTranslation(titles, language) ?? id });
  if (!writeOutputFile(out, bytes, output)) return exitCodes.badInput;
  output.line(`${out}: SCORM ${version}, ${(bytes.length / 1_000_000).toFixed(1)} MB`);
  for (const line of [`Grade to pass: ${getGradeToPass(config)}`, ...notes]) output.line(line);
  return exitCodes.ok;
}

function findUsageError({ exam, titles }: PackageContent, options: ScormOptions): UsageError | null {
  if (options.passMark !== undefined && exam === null)
    return {
      message: 'A pass mark applies only to exams. Trainees pass a level by earning a medal.',
      remedy: 'Remove --pass-mark, or specify an exam ID.',
    };
  if (options.oneSitting && exam === null)
    return {
      message: 'The limit of one sitting applies only to exams.',
      remedy: 'Remove --one-sitting. To limit the runs of a lab, set "attempts" in a plan.',
    };
  const available = new Set([...Object.keys(titles), ...translatedLanguageIds]);
  if (!available.has(options.language))
    return {
      message: `The title is not available in the language "${options.language}".`,
      remedy: `Available languages: ${[...available].join(', ')}.`,
    };
  if (!existsSync(join(DIST_FOLDER, BUILD_PARTS_FILE)))
    return { message: 'The game has not been built yet.', remedy: 'Run "npm run build" first.' };
  return null;
}

/** Returns the lowest score that a passing attempt can have. */
function getGradeToPass(config: LmsPackageConfig): number {
  const { exam, passMark = PASS_SCORE / 10, grading: policy = 1 } = config;
  if (exam !== null) return passMark;
  const labs = config.levels.map((id) => {
    const level = loadLevel(id);
    return [
      id,
      {
        points: getPassGrade(policy === 2 && level.ok && getLevelActivity(level.value).hasDiagnosis),
        runs: 1,
      },
    ];
  });
  return computePackageResult(config, { policy, labs: Object.fromEntries(labs) }).grade;
}

/** Zips the files that the package needs with a manifest and a launch page that connects to the LMS. */
async function createPackage(
  config: LmsPackageConfig,
  { id, title }: { readonly id: string; readonly title: string },
) {
  const build = readBuildParts();
  const files = [PAGE, ...(await listPackageFiles(build, config))];
  const bytes = files.map((path) => [path, new Uint8Array(readFileSync(join(DIST_FOLDER, path)))] as const);
  return zipSync({
    'imsmanifest.xml': encodeUtf8(generateManifestXml({ ...config, id, title, files })),
    ...Object.fromEntries(bytes),
    [PAGE]: encodeUtf8(createLaunchPage(config, build.launcher)),
  });
}

/** Returns the game's page with the LMS connection script inserted as its first module. */
function createLaunchPage(config: LmsPackageConfig, script: string): string {
  const data = JSON.stringify(config)
    .replaceAll('&', '&amp;')
    .replaceAll('"', '&quot;')
    .replaceAll('<', '&lt;');
  return readFileSync(join(DIST_FOLDER, PAGE), 'utf8')
    .replace('<html', () => `<html data-lms="${data}"`)
    .replace(
      /<script type="module"/,
      `<script type="module" crossorigin src="./${script}"></script>\n    $&`,
    );
}

const encodeUtf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
