import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import type { ClassRecord } from '#classroom';
import { QUARTER_MS, YEAR_MS } from '#domain';
import { FORM_LENGTH } from '#exam';
import { DAY_MS } from '#kernel';
import { createSession, playYear, scriptedOperator } from '#session';
import { getBuiltInLevel } from '../../../test/levels/support.ts';
import { play, solutionOf, splitSolution } from '../../../test/support/class/solution.ts';
import { chooseFrom, setSpeed, skipAhead, skipButton } from '../../../test/support/play/controls.ts';
import {
  blockRackScene,
  importRun,
  importText,
  reloadAtRoute,
  seedBrowserStore,
} from '../../../test/support/screens/game-page.ts';
import { LAW_FIRM, startYear } from '../../../test/support/years.ts';
import { type Recording, settle, writeJsonFixture } from './recording.ts';

const READ_BROWSER_STORE = `new Promise((resolve) => {
  indexedDB.open('cluster-room').onsuccess = ({ target }) => {
    const store = target.result.transaction('kept').objectStore('kept');
    const [keys, values] = [store.getAllKeys(), store.getAll()];
    values.onsuccess = () => resolve(Object.fromEntries(keys.result.map((key, i) => [key, values.result[i]])));
  };
})`;

/** Uses every part of the game that stores data, and records the browser's store and the files that it exports. */
export class BrowserRecorder {
  private readonly page: Page;
  private readonly recording: Recording;

  constructor(page: Page, recording: Recording) {
    this.page = page;
    this.recording = recording;
  }

  /** Joins the class, and adds a lab from the sandbox to the course. */
  async record(room: ClassRecord, course: ClassRecord): Promise<void> {
    // Without the scene, the rack room shows the wiring list.
    await blockRackScene(this.page);
    await this.takePretest();
    await this.importSolution('28-the-red-light', true);
    await this.importSolution('04-first-virtual-server', false);
    await this.reportProblem();
    await this.submitDesign();
    await this.importYear(LAW_FIRM, YEAR_MS - DAY_MS);
    // Only a year that ends in this browser counts toward its progress.
    await skipAhead(this.page);
    await this.page.getByRole('heading', { name: 'Target met' }).waitFor();
    await this.importYear('59-design-inherited-cluster', QUARTER_MS / 2);
    await this.createSandboxLab();
    await this.addLabToCourse(course);
    await this.joinClass(room);
    await this.startExam('exchange-clusters', 'lab');
    await this.playForAWhile();
    await this.confirm('Finish lab');
    await this.finishExam('evidence-unsigned');
    await this.startExam('availability', 'performance task');
    await this.click('Skip 1 minute');
    await this.open('#/settings');
    await this.download('Export progress', 'progress');
    writeJsonFixture(this.recording.folder, 'browser', await this.page.evaluate(READ_BROWSER_STORE));
    // Finish the stored, unfinished exam to record the result that this release calculates for it.
    await this.open('#/practice/availability');
    await this.finishExam('evidence-continued');
  }

  private async importSolution(id: string, isFinished: boolean): Promise<void> {
    const level = getBuiltInLevel(id);
    const solution = solutionOf(level, 7);
    await this.open('#/');
    const session = createSession({ level, seed: 7 });
    await importRun(this.page, play(session, isFinished ? solution : splitSolution(solution)[0]));
  }

  private async importYear(challengeId: string, untilMs: number): Promise<void> {
    const session = playYear(startYear(4, {}, challengeId), scriptedOperator, untilMs);
    await this.open('#/');
    await importText(this.page, JSON.stringify(session.save()));
    await skipButton(this.page).waitFor();
  }

  /** The pretest is offered only after the first lab. The release rewrites this progress with its next result. */
  private async takePretest(): Promise<void> {
    const { page } = this;
    const firstLab = { medal: 'gold', bestLostUserMs: 0, runs: 1, wins: 1 };
    await this.open('#/');
    await seedBrowserStore(page, 'progress', { version: 1, levels: { '00-first-five-minutes': firstLab } });
    await this.open('#/practice/study/assessment');
    await this.click('Start pretest');
    for (let number = 1; number <= FORM_LENGTH; number++) {
      await page.getByText(`Question ${number} of ${FORM_LENGTH}`).waitFor();
      await this.click('I don’t know');
    }
    await this.button('Start posttest').waitFor();
  }

  private async reportProblem(): Promise<void> {
    await chooseFrom(this.page, 'game', 'Report a problem');
    await this.download('Save report', 'problem-report');
  }

  private async submitDesign(): Promise<void> {
    const { page } = this;
    await this.open('#/brief/59-design-inherited-cluster');
    await this.click('Enter the rack room');
    await page.getByRole('radio', { name: 'Design sheet' }).press('Space');
    await page.getByRole('checkbox', { name: 'NODE2' }).check();
    await this.click('Build and test', 'Submit design', 'Submit');
    await page.locator('#design-scores').waitFor();
    await this.click('Open in sandbox');
    await page.waitForURL(/#\/sandbox\//);
  }

  private async createSandboxLab(): Promise<void> {
    const { page } = this;
    const select = (field: string, label: string) =>
      page.getByLabel(field, { exact: true }).selectOption({ label });
    await this.open('#/sandbox/active-passive');
    await select('Target', 'NODE2');
    await select('Fault', 'Unplugged cable: NODE2 · HBA1');
    await this.click('Inject fault', 'Save as lab', 'Create lab');
    await page.getByRole('textbox', { name: 'Ticket (English)' }).fill('One storage path is down.');
    await this.click('Record repair', 'Connect NODE2 · HBA1');
    await page.getByRole('listbox', { name: 'Connect to' }).selectOption('ARRAY1/a1');
    await page.keyboard.press('Enter');
    await this.button('Close incident…').waitFor();
    await page.getByRole('link', { name: 'Stop recording' }).click();
    await this.click('Save repair', 'Validate');
    await page.locator('.own-verdict[data-proved=true]').waitFor();
  }

  private async addLabToCourse({ settings }: ClassRecord): Promise<void> {
    const { page } = this;
    await this.click('Add to course…');
    await page.getByLabel('Password').fill(this.recording.server.password);
    await page.keyboard.press('Enter');
    await page.getByRole('radio', { name: settings.title }).press('Enter');
    await page.getByRole('link', { name: 'Open course' }).waitFor();
  }

  private async joinClass({ pin }: ClassRecord): Promise<void> {
    await this.open(`#/class/${pin}`);
    await this.page.getByLabel('Your name').fill('Browser');
    await this.page.keyboard.press('Enter');
    await this.playForAWhile();
    await setSpeed(this.page, 'Pause');
  }

  /** Closes the briefing and lets time pass. */
  private async playForAWhile(): Promise<void> {
    await this.page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
    await setSpeed(this.page, '10×');
    await settle();
  }

  /** Chooses the first option wherever there is one, and then starts the first task of a kind. */
  private async startExam(exam: string, kind: 'lab' | 'performance task'): Promise<void> {
    const { page } = this;
    await this.open(`#/practice/${exam}`);
    await this.click('Start exam');
    // The questions precede the labs.
    const startButton = page.getByRole('button', { name: /^Start (lab|task)$/ });
    for (let task = 1; ; task++) {
      await page.getByText(`Task ${task} of`).waitFor();
      if (await startButton.isVisible()) break;
      const options = page.locator('.question input');
      if ((await options.count()) > 0) await options.first().press('Space');
      // An exhibit that loads late can move the button away from the pointer.
      await this.button('Next').press('Enter');
    }
    await page
      .getByRole('button', { name: new RegExp(`^Task \\d+, ${kind}`) })
      .first()
      .click();
    await this.click(kind === 'lab' ? 'Start lab' : 'Start task');
  }

  private async finishExam(fixture: string): Promise<void> {
    await this.confirm('End exam');
    await this.download('Save evidence file', fixture);
  }

  private async download(button: string, fixture: string): Promise<void> {
    const [file] = await Promise.all([this.page.waitForEvent('download'), this.click(button)]);
    writeJsonFixture(this.recording.folder, fixture, JSON.parse(readFileSync(await file.path(), 'utf8')));
  }

  private async open(hash: string): Promise<void> {
    await settle();
    await reloadAtRoute(this.page, `${this.recording.server.url}/`, hash);
  }

  private async confirm(name: string): Promise<void> {
    await this.click(name);
    await this.page.getByRole('dialog').getByRole('button', { name }).click();
  }

  private async click(...names: readonly string[]): Promise<void> {
    for (const name of names) await this.button(name).click();
  }

  private button(name: string) {
    return this.page.getByRole('button', { name, exact: true }).last();
  }
}
