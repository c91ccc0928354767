import type { Browser, Page } from 'playwright-core';
import type { Session } from '#session';
import { Desk } from '../desk.ts';
import { importRun, leaveRoomUndrawn, visit } from '../visitor.ts';

/** The browser, the game's URL and the callback that checks each screen in a tour. */
export interface Tour {
  readonly browser: Browser;
  readonly baseUrl: string;
  /** `part` is a selector for the region to check. It defaults to the whole page. */
  look(page: Page, screen: string, part?: string): Promise<void>;
}

/** A sequence of user actions that opens screens and checks each one. */
export interface Walk {
  readonly name: string;
  run(tour: Tour): Promise<void>;
}

/** Selects the server screen and its menus, which are rendered outside the panel. */
const SERVER_SCREEN = '.kvm-panel, .c-popover';

/** Defines a tour that starts on a new page at a route such as `#/course`. */
export function onPage(
  name: string,
  steps: (
    page: Page,
    look: (screen: string, part?: string) => Promise<void>,
    baseUrl: string,
  ) => Promise<void>,
  hash?: string,
): Walk {
  return {
    name,
    async run({ browser, baseUrl, look }) {
      const page = await visit(browser, baseUrl, hash);
      await steps(page, (screen, part) => look(page, screen, part), baseUrl);
      await page.context().close();
    },
  };
}

/** Defines a tour that starts on a server screen in the given session. */
export function atDesk(
  name: string,
  session: () => Session,
  node: string,
  steps: (desk: Desk, look: (screen: string) => Promise<void>) => Promise<void>,
): Walk {
  return onPage(name, async (page, look) => {
    await leaveRoomUndrawn(page);
    await importRun(page, session());
    const desk = new Desk(page);
    await desk.screenOf(node);
    await steps(desk, (screen) => look(screen, SERVER_SCREEN));
  });
}
