import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { zipSync } from 'fflate';
import { err, ok, type Result } from '#kernel';
import type { LmsPackage, ScormVersion } from '#lms';
import { BUILT_GAME } from './game-server.ts';
import { readStock } from './items/read-stock.ts';
import { builtInLevels, loadLevel } from './load-level.ts';
import { exitCodes, type Output, reportUsage, type UsageError } from './output.ts';
import { manifestOf } from './scorm-manifest.ts';

export interface ScormOptions {
  readonly version: ScormVersion;
  readonly language: string;
  readonly out?: string;
}

const PAGE = 'index.html';
/** A package does not need WOFF fallback fonts, editor schemas, documentation or the service worker. */
const NOT_PLAYED = /\.(?:woff|schema\.json|md)$|^offline-worker\.js$/;

interface Content {
  readonly levels: readonly string[];
  readonly exam: string | null;
  /** Titles by language code. */
  readonly titles: Readonly<Record<string, string>>;
}

/** Runs `scorm`, which packages a level, an exam or the whole course. */
export function writeScormPackage(name: string, options: ScormOptions, output: Output): number {
  const content = contentCalled(name);
  if (!content.ok) return reportUsage(output, content.error);
  const { version, language } = options;
  const { titles, ...what } = content.value;
  const title = Object.hasOwn(titles, language) ? titles[language] : undefined;
  if (title === undefined)
    return reportUsage(output, {
      message: `The title is not available in the language "${language}".`,
      remedy: `Available languages: ${Object.keys(titles).join(', ')}.`,
    });
  if (!existsSync(join(BUILT_GAME, PAGE)))
    return reportUsage(output, {
      message: 'The game has not been built yet.',
      remedy: 'Run "npm run build" first.',
    });
  const out = resolve(options.out ?? `${name}-scorm-${version}.zip`);
  const bytes = packageOf({ ...what, version }, { id: name, title });
  writeFileSync(out, bytes);
  output.line(`${out}: SCORM ${version}, ${(bytes.length / 1_000_000).toFixed(1)} MB`);
  return exitCodes.ok;
}

function contentCalled(name: string): Result<Content, UsageError> {
  const levels = builtInLevels();
  if (name === 'course')
    return ok({ levels, exam: null, titles: { en: 'Cluster Room', de: 'Cluster Room' } });
  const level = levels.includes(name) ? loadLevel(name) : null;
  if (level?.ok) return ok({ levels: [name], exam: null, titles: titlesOf(level.value.texts) });
  const { exams } = readStock();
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
function packageOf(what: LmsPackage, { id, title }: { readonly id: string; readonly title: string }) {
  const others = what.levels.length === 1 ? builtInLevels().filter((level) => level !== what.levels[0]) : [];
  const paths = readdirSync(BUILT_GAME, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(BUILT_GAME.length + 1)
        .split(sep)
        .join('/'),
    )
    .filter((path) => !NOT_PLAYED.test(path) && !others.some((level) => path.startsWith(`assets/${level}-`)))
    .sort();
  const files = [PAGE, ...paths.filter((path) => path !== PAGE)];
  const bytes = files.map((path) => [path, new Uint8Array(readFileSync(join(BUILT_GAME, path)))] as const);
  return zipSync({
    'imsmanifest.xml': encoded(manifestOf({ id, title, version: what.version, files })),
    ...Object.fromEntries(bytes),
    [PAGE]: encoded(pageOf(what, paths)),
  });
}

/** Returns the game's page with the LMS connection script inserted as its first module. */
function pageOf(what: LmsPackage, paths: readonly string[]): string {
  const script = paths.find((path) => /^assets\/join-lms-[^/]*\.js$/.test(path));
  if (script === undefined) throw new Error(`${BUILT_GAME} does not contain the join-lms script`);
  const data = JSON.stringify(what).replaceAll('"', '&quot;');
  return readFileSync(join(BUILT_GAME, PAGE), 'utf8')
    .replace('<html', `<html data-lms="${data}"`)
    .replace(
      /<script type="module"/,
      `<script type="module" crossorigin src="./${script}"></script>\n    $&`,
    );
}

const encoded = (text: string): Uint8Array => new TextEncoder().encode(text);
