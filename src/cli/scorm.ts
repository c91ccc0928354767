import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { zipSync } from 'fflate';
import { listBuiltInLevelIds, loadLevel, readQuestionBank, type UsageError } from '#courseware';
import { err, ok, type Result } from '#kernel';
import type { LmsPackageConfig, ScormVersion } from '#lms';
import { DIST_FOLDER } from './game-server.ts';
import { exitCodes, type Output, reportUsageError } from './output.ts';
import { generateManifestXml } from './scorm-manifest.ts';

export interface ScormOptions {
  readonly version: ScormVersion;
  readonly language: string;
  readonly out?: string;
  readonly passMark?: number;
}

const PAGE = 'index.html';
/**
 * The files that a package omits: WOFF fallback fonts, editor schemas, documentation and the service worker.
 */
const EXCLUDED_FILES = /\.(?:woff|schema\.json|md)$|^offline-worker\.js$/;

interface Content {
  readonly levels: readonly string[];
  readonly exam: string | null;
  /** Titles by language code. */
  readonly titles: Readonly<Record<string, string>>;
}

/** Runs `scorm`, which packages a level, an exam or the whole course. */
export function runScormCommand(name: string, options: ScormOptions, output: Output): number {
  const content = findContentByName(name);
  if (!content.ok) return reportUsageError(output, content.error);
  const { version, language, passMark } = options;
  const { titles, ...config } = content.value;
  if (passMark !== undefined && config.exam === null)
    return reportUsageError(output, {
      message: 'A pass mark applies only to exams. Trainees pass a level by earning a medal.',
      remedy: 'Remove --pass-mark, or specify an exam ID.',
    });
  const title = Object.hasOwn(titles, language) ? titles[language] : undefined;
  if (title === undefined)
    return reportUsageError(output, {
      message: `The title is not available in the language "${language}".`,
      remedy: `Available languages: ${Object.keys(titles).join(', ')}.`,
    });
  if (!existsSync(join(DIST_FOLDER, PAGE)))
    return reportUsageError(output, {
      message: 'The game has not been built yet.',
      remedy: 'Run "npm run build" first.',
    });
  const out = resolve(options.out ?? `${name}-scorm-${version}.zip`);
  const bytes = createPackage(
    { ...config, version, ...(passMark !== undefined && { passMark }) },
    { id: name, title },
  );
  writeFileSync(out, bytes);
  output.line(`${out}: SCORM ${version}, ${(bytes.length / 1_000_000).toFixed(1)} MB`);
  return exitCodes.ok;
}

function findContentByName(name: string): Result<Content, UsageError> {
  const levels = listBuiltInLevelIds();
  if (name === 'course')
    return ok({ levels, exam: null, titles: { en: 'Cluster Room', de: 'Cluster Room' } });
  const level = levels.includes(name) ? loadLevel(name) : null;
  if (level?.ok) return ok({ levels: [name], exam: null, titles: titlesOf(level.value.texts) });
  const { exams } = readQuestionBank();
  const exam = exams.find(({ id }) => id === name);
  if (exam !== undefined) return ok({ levels: [], exam: exam.id, titles: titlesOf(exam.text) });
  const known = ['course', ...levels, ...exams.map(({ id }) => id)];
  return err({
    message: `The level or exam ${JSON.stringify(name)} was not found.`,
    remedy: `Specify one of the following: ${known.join(', ')}.`,
  });
}

const titlesOf = (texts: Readonly<Record<string, { readonly title: string }>>): Content['titles'] =>
  Object.fromEntries(Object.entries(texts).map(([language, { title }]) => [language, title]));

/** Zips the built game with a manifest and a launch page that connects to the LMS. */
function createPackage(
  config: LmsPackageConfig,
  { id, title }: { readonly id: string; readonly title: string },
) {
  const others =
    config.levels.length === 1 ? listBuiltInLevelIds().filter((level) => level !== config.levels[0]) : [];
  const paths = readdirSync(DIST_FOLDER, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(DIST_FOLDER.length + 1)
        .split(sep)
        .join('/'),
    )
    .filter(
      (path) => !EXCLUDED_FILES.test(path) && !others.some((level) => path.startsWith(`assets/${level}-`)),
    )
    .sort();
  const files = [PAGE, ...paths.filter((path) => path !== PAGE)];
  const bytes = files.map((path) => [path, new Uint8Array(readFileSync(join(DIST_FOLDER, path)))] as const);
  return zipSync({
    'imsmanifest.xml': encodeUtf8(generateManifestXml({ ...config, id, title, files })),
    ...Object.fromEntries(bytes),
    [PAGE]: encodeUtf8(createLaunchPage(config, paths)),
  });
}

/** Returns the game's page with the LMS connection script inserted as its first module. */
function createLaunchPage(config: LmsPackageConfig, paths: readonly string[]): string {
  const script = paths.find((path) => /^assets\/join-lms-[^/]*\.js$/.test(path));
  if (script === undefined) throw new Error(`${DIST_FOLDER} does not contain the join-lms script`);
  const data = JSON.stringify(config).replaceAll('"', '&quot;');
  return readFileSync(join(DIST_FOLDER, PAGE), 'utf8')
    .replace('<html', `<html data-lms="${data}"`)
    .replace(
      /<script type="module"/,
      `<script type="module" crossorigin src="./${script}"></script>\n    $&`,
    );
}

const encodeUtf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
