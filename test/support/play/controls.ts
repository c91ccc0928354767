import type { Frame, FrameLocator, Locator, Page } from 'playwright-core';

type Screen = Page | Frame | FrameLocator;

/** A command in the speed menu. */
export type Speed = 'Automatic speed' | 'Pause' | '1×' | '10×' | '60×';

const menus = {
  speed: '.top-speed',
  help: '.help-menu',
  game: '.game-menu',
  call: '.call-menu',
  view: '.room-view',
} as const;

/** Locates the button of one of the play screen's menus. */
export const menuButton = (screen: Screen, menu: keyof typeof menus): Locator => screen.locator(menus[menu]);

/** Opens a menu by keyboard, so that no message can be in the way, and selects the first matching command. */
export async function chooseFrom(
  screen: Screen,
  menu: keyof typeof menus,
  name: string | RegExp,
): Promise<void> {
  await menuButton(screen, menu).press('Enter');
  await screen.getByRole('menuitem', { name, exact: true }).first().press('Enter');
  await screen.locator('.app-menu').waitFor({ state: 'detached' });
}

export const setSpeed = (screen: Screen, speed: Speed): Promise<void> => chooseFrom(screen, 'speed', speed);

/** Locates the clock controls while the clock is stopped, or runs at this speed. */
export const clockAt = (screen: Screen, pace: 'paused' | 0.25 | 1 | 10 | 60): Locator =>
  screen.locator(`.top-pace[data-pace="${pace}"]`);

export const skipButton = (screen: Screen): Locator => screen.locator('.top-next');

/** Skips once, confirms any cost, and waits until the skip has ended. */
export async function skipAhead(screen: Screen): Promise<void> {
  await skipButton(screen).press('Enter');
  const confirm = screen.getByRole('button', { name: 'Skip anyway' });
  if (await confirm.isVisible()) await confirm.press('Enter');
  await screen.locator('.top-pace[data-pace=nextEvent]').waitFor({ state: 'detached' });
}

/** Waits until the racks are drawn, or until the wiring list has opened because they cannot be drawn. */
export async function waitForRacksOrList(screen: Screen): Promise<void> {
  const ready = screen.locator('.wiring-panel, .room-racks[aria-busy=false] .room-wiring');
  await ready.filter({ visible: true }).first().waitFor();
}

/** Shows the wiring list, from the racks or a server screen. */
export async function openWiringList(screen: Screen): Promise<void> {
  const list = screen.locator('.wiring-panel').filter({ visible: true });
  const button = screen.locator('.room-wiring').filter({ visible: true });
  const serverScreen = screen.locator('.kvm-panel').filter({ visible: true });
  await list.or(button).or(serverScreen).first().waitFor();
  if (await serverScreen.isVisible()) await screen.locator('.stage-rack').click();
  await waitForRacksOrList(screen);
  if (!(await list.isVisible())) await button.click();
}
