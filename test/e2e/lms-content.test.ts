import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path/posix';
import type { FrameLocator } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { listBuiltInLevelIds, readLearningModules, readQuestionBank } from '#courseware';
import { createExamAttempt } from '#exam';
import { isRouteInPackage, type LmsPackageConfig } from '#lms';
import { FIRST_RECORDED_RULES_VERSION } from '#session';
import { findPackageContent } from '../../src/cli/scorm-content.ts';
import { listPackageFiles, readBuildParts } from '../../src/cli/scorm-files.ts';
import type { ScormFixture } from '../released/fixture-types.ts';
import { latestVersion, readFixture, readJsonFixture } from '../released/fixtures.ts';
import { recordedVersions } from '../released/saved-runs.ts';
import { pageProblems } from '../support/browser.ts';
import { buildScormZip, openLms, startLms } from '../support/lms/start-lms.ts';
import { sample } from '../support/sample.ts';

const bank = readQuestionBank();
const levelIds = listBuiltInLevelIds();
const examIds = bank.exams.map(({ id }) => id);

function getConfig(id: string): LmsPackageConfig {
  const content = findPackageContent(id);
  return content.ok ? { ...content.value, version: '1.2' } : expect.fail(id);
}

describe('the files of a package', () => {
  const build = readBuildParts();
  const listFiles = (id: string) => listPackageFiles(build, getConfig(id));
  const references = new Map<string, readonly string[]>();

  /** Finds the static imports, workers and fonts in a built file's text, independently of the bundler's graph. */
  function listReferences(file: string): readonly string[] {
    const pattern = /(?:from|import)"\.\/([^"]+)"|[`/]([\w-]+worker-[\w-]+\.js)`|url\(\.\/([^)]+\.woff2)\)/g;
    const found =
      references.get(file) ??
      [...readFileSync(join('dist', file), 'latin1').matchAll(pattern)].map(([, ...names]) =>
        join(dirname(file), names.join('')),
      );
    references.set(file, found);
    return found;
  }

  it('are complete for every level, exam, module and plan', async () => {
    const plans = readdirSync('courses').map((name) => basename(name, '.yaml'));
    const modules = readLearningModules().map(({ id }) => id);
    for (const id of ['course', ...levelIds, ...examIds, ...modules, ...plans]) {
      const config = getConfig(id);
      const files = new Set(await listPackageFiles(build, config));
      const exam = bank.exams.find((one) => one.id === id);
      const tasks = exam ? [1, 2, 3, 4, 5].flatMap((seed) => createExamAttempt(exam, bank, seed).tasks) : [];
      const levels = [...config.levels, ...tasks.flatMap((task) => (task.kind === 'room' ? task.id : []))];
      const needed = [
        ...[...files].flatMap(listReferences),
        ...levels.flatMap((level) => build.parts[`level/${level}`] ?? level),
      ];
      expect(
        needed.filter((file) => !files.has(file)),
        id,
      ).toEqual([]);
    }
    expect([...references.values()].flat().filter((file) => file.includes('worker'))).not.toEqual([]);
  });

  it('include no editor, instructor pages, questions or other levels for a single level', async () => {
    const files = await listFiles('01-first-cluster');
    const code = files.map((file) => readFileSync(join('dist', file), 'utf8')).join();
    expect(
      files.filter((file) => /editor-screen|(?:en|de)-editor|instructor|\/(?!01-)\d\d-/.test(file)),
    ).toEqual([]);
    expect(bank.items.filter(({ id }, index) => index % 20 === 0 && code.includes(`"${id}"`))).toEqual([]);
  });

  it('take at most 8 MB for the largest level', async () => {
    const sizes = new Map<number, string>();
    for (const id of levelIds) {
      const own = (await listFiles(id)).filter((file) => !build.core.includes(file));
      sizes.set(
        own.reduce((bytes, file) => bytes + statSync(join('dist', file)).size, 0),
        id,
      );
    }
    const largest = sizes.get(Math.max(...sizes.keys())) ?? expect.fail();
    expect((await buildScormZip(largest)).length).toBeLessThanOrEqual(8_000_000);
  });
});

/** Waits until a page and its lazily loaded parts have appeared. */
async function waitForPage(game: FrameLocator): Promise<void> {
  await game.locator('main:not(.app-loading)').first().waitFor();
  const countDownloads = () =>
    game.locator('html').evaluate(async () => {
      await new Promise((done) => setTimeout(done, 150));
      return performance.getEntriesByType('resource').length;
    });
  for (let before = -1, now = 0; before !== now; now = await countDownloads()) before = now;
}

async function goTo(game: FrameLocator, hash: string): Promise<void> {
  await game.locator('html').evaluate(async (_, target) => {
    performance.clearResourceTimings();
    location.hash = target;
    await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  }, hash);
  await waitForPage(game);
}

/** Checks that every link stays in the package, and follows one link into each kind of page. */
async function followLinks(game: FrameLocator, config: LmsPackageConfig, kinds: Set<string>): Promise<void> {
  const links = await game
    .locator('a[href^="#/"]')
    .evaluateAll((anchors) => anchors.map((anchor) => anchor.getAttribute('href') ?? ''));
  // The handbook's links open in a dialog where the package has no handbook pages.
  const inDialog = (href: string) =>
    href.startsWith('#/handbook/') && !isRouteInPackage(config, '#/handbook');
  for (const href of links.filter((one) => !inDialog(one))) {
    expect(isRouteInPackage(config, href), href).toBe(true);
    const [, section, ...rest] = href.replace(/\?.*/, '').split('/');
    const kind = `${section} ${rest.length}`;
    if (kinds.has(kind)) continue;
    kinds.add(kind);
    await goTo(game, href);
    await followLinks(game, config, kinds);
  }
}

async function importFixture(game: FrameLocator, path: string): Promise<void> {
  await goTo(game, '#/settings');
  const file = { name: 'import.json', mimeType: 'application/json', buffer: readFixture(path) };
  await game.locator('input[type=file]').setInputFiles(file);
}

describe('a package in an LMS', () => {
  // The progress file has runs of these three levels and of the sandbox, and a custom level.
  it.each([
    ['level', '04-first-virtual-server', '1.2', 'de'],
    ['case', '28-the-red-light', '2004', 'en'],
    ['challenge', '59-design-inherited-cluster', '2004', 'de'],
    ['module', 'hardware', '1.2', 'en'],
    ['course', 'course', '2004', 'en'],
  ])('for a %s has working links and imports', async (kind, id, version, language) => {
    const config = getConfig(id);
    const lms = await startLms(id, '--version', version, '--language', language);
    const { page, game } = await openLms(lms, { locale: language });
    await waitForPage(game);
    await importFixture(game, `${latestVersion}/progress.json`);
    const message = await game.locator('main .app-notice[data-kind=done]').textContent();
    expect(/does not include|enthält .* nicht/.test(message ?? '')).toBe(kind !== 'course');
    const kinds = new Set<string>();
    await followLinks(game, config, kinds);
    if (kind === 'module')
      for (const page of [1, 3]) await goTo(game, `#/learn/hardware/introduction/${page}`);
    else {
      await goTo(
        game,
        `#/${kind === 'level' ? 'play' : 'debrief'}/${kind === 'course' ? '28-the-red-light' : id}`,
      );
      await followLinks(game, config, kinds);
    }
    if (kind === 'case') {
      await goTo(game, `#/debrief/${id}`);
      await game.locator('details').evaluateAll((all) => all.map((one) => one.toggleAttribute('open', true)));
      await game.locator('a.handbook-link').first().click();
      await game.locator('.handbook-page').waitFor();
      await followLinks(game, config, kinds);
      await importFixture(game, '9/04-first-virtual-server.end.json');
      await game.getByText('This activity does not include').waitFor();
    }
    expect(pageProblems(page)).toEqual([]);
  });

  it('opens a save from the first release', async () => {
    const { game } = await openLms(await startLms('03-one-road-too-few'));
    await waitForPage(game);
    await importFixture(game, '9/03-one-road-too-few.end.json');
    await game.locator('.debrief-sections').waitFor();
  });

  it.each([
    ...sample(recordedVersions, 2).map((release) => [release, 'level-running'] as const),
    [String(FIRST_RECORDED_RULES_VERSION), 'exam-running'] as const,
    [latestVersion, 'challenge-running'] as const,
  ])('resumes the suspend data of rules version %s: %s', async (release, name) => {
    const { version, content, stored } = readJsonFixture<ScormFixture>(`${release}/scorm/${name}.json`);
    const id = content.exam ?? content.levels[0] ?? '';
    const lms = await startLms(id, '--version', version);
    lms.stored = { cmi: { suspend_data: stored['cmi.suspend_data'] } };
    const { page, game } = await openLms(lms);
    if (content.exam === null) {
      await game.getByRole('button', { name: 'Continue' }).click();
      await game.getByRole('button', { name: 'Menu' }).waitFor();
    } else {
      await game.getByRole('button', { name: 'End exam' }).click();
      await game.getByRole('dialog').getByRole('button', { name: 'End exam' }).click();
      await game.locator('.exam-review').waitFor();
      await waitForPage(game);
      await followLinks(game, getConfig(id), new Set());
    }
    expect(await game.getByText('could not be restored').count()).toBe(0);
    expect(pageProblems(page)).toEqual([]);
  });
});
