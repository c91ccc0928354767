import type { Browser, Page } from 'playwright-core';
import type { Session } from '#session';
import { DesktopDriver } from '../desktop-driver.ts';
import { importRun, openGamePage, seedBrowserStore } from '../game-page.ts';

/** The browser, the game's URL and the callback that checks each screen in a tour. */
export interface TourContext {
  readonly browser: Browser;
  readonly baseUrl: string;
  /** Returns the page that a file's desktop tours share, at the title screen. */
  desktopPage(): Promise<Page>;
  /** `part` is a selector for the region to check. It defaults to the whole page. */
  check(page: Page, screen: string, part?: string): Promise<void>;
}

/** A sequence of user actions that opens screens and checks each one. */
export interface ScreenTour {
  readonly name: string;
  run(tour: TourContext): Promise<void>;
}

/** Selects the server screen and its menus, which are rendered outside the panel. */
const SERVER_SCREEN = '.kvm-panel, .c-popover';

/** Defines a tour that starts on a new page at a route such as `#/course`. */
export function pageTour(
  name: string,
  steps: (
    page: Page,
    check: (screen: string, part?: string) => Promise<void>,
    baseUrl: string,
  ) => Promise<void>,
  hash?: string,
): ScreenTour {
  return {
    name,
    async run({ browser, baseUrl, check }) {
      const page = await openGamePage(browser, baseUrl, hash);
      await steps(page, (screen, part) => check(page, screen, part), baseUrl);
      await page.context().close();
    },
  };
}

/** Defines a tour that starts on a server screen in the given session. */
export function desktopTour(
  name: string,
  session: () => Session,
  node: string,
  steps: (driver: DesktopDriver, check: (screen: string) => Promise<void>) => Promise<void>,
): ScreenTour {
  return {
    name,
    async run({ desktopPage, check }) {
      const page = await desktopPage();
      const run = session();
      // The game does not import a run while another run of the same level is in progress.
      await seedBrowserStore(page, `run:${run.level.id}`, undefined);
      await importRun(page, run);
      const driver = new DesktopDriver(page);
      await driver.openScreen(node);
      await steps(driver, (screen) => check(page, screen, SERVER_SCREEN));
      await page.evaluate("location.hash = '#/'");
      await page.locator('.play').waitFor({ state: 'detached' });
    },
  };
}
