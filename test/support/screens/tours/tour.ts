import type { Page } from 'playwright-core';
import type { Session } from '#session';
import { mountServerScreen } from '../../server-screen/mount.ts';
import { DesktopDriver } from '../desktop-driver.ts';
import { SERVER_SCREEN } from '../screen-problems.ts';
import { sharedGamePage } from '../shared-page.ts';

/** The game's URL and the callback that checks each screen in a tour. */
export interface TourContext {
  readonly baseUrl: string;
  /** `part` is a selector for the region to check. It defaults to the whole page. */
  check(page: Page, screen: string, part?: string): Promise<void>;
}

/** A sequence of user actions that opens screens and checks each one. */
export interface ScreenTour {
  readonly name: string;
  run(tour: TourContext): Promise<void>;
}

/** Defines a tour that starts at a route such as `#/course`, or on the page that `start` opens. */
export function pageTour(
  name: string,
  steps: (
    page: Page,
    check: (screen: string, part?: string) => Promise<void>,
    baseUrl: string,
  ) => Promise<void>,
  start: string | (() => Promise<Page>) = '#/',
): ScreenTour {
  return {
    name,
    async run({ baseUrl, check }) {
      const page = await (typeof start === 'string' ? sharedGamePage(start) : start());
      await steps(page, (screen, part) => check(page, screen, part), baseUrl);
    },
  };
}

/** Defines a tour that shows only a server screen in the given session. */
export function desktopTour(
  name: string,
  session: () => Session,
  node: string,
  steps: (driver: DesktopDriver, check: (screen: string) => Promise<void>) => Promise<void>,
): ScreenTour {
  return {
    name,
    async run({ check }) {
      const page = await mountServerScreen(session(), node);
      await steps(new DesktopDriver(page), (screen) => check(page, screen, SERVER_SCREEN));
    },
  };
}
