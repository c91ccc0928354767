import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import type { Hands } from './hands.ts';
import { button, next } from './moves.ts';

/** Locates a text field by its exact label. */
export const field = (within: Locator, name: string): Locator =>
  within.getByRole('textbox', { name, exact: true });

/** Asserts that the wizard shows `message` and disables Next and Finish. */
export async function refused(wizard: Locator, why: string | RegExp): Promise<void> {
  await wizard.getByText(why).first().waitFor();
  for (const name of ['Next >', 'Finish']) {
    const forward = button(wizard, name);
    if (await forward.isVisible()) expect(await forward.isDisabled()).toBe(true);
  }
}

/** Enters each value and asserts that the wizard rejects it. */
export async function refusedAll(
  hands: Hands,
  wizard: Locator,
  target: Locator,
  cases: readonly (readonly [text: string, why: string | RegExp])[],
): Promise<void> {
  for (const [text, why] of cases) {
    await hands.write(target, text);
    await refused(wizard, why);
  }
}

/** Clicks Next and waits for the next page's heading. */
export async function goOn(hands: Hands, wizard: Locator, heading: string | RegExp): Promise<void> {
  await next(hands, wizard);
  await wizard.getByRole('heading', { name: heading }).waitFor();
}

/** Clicks Back `pages` times. */
export async function goBack(hands: Hands, wizard: Locator, pages: number): Promise<void> {
  for (let page = 0; page < pages; page += 1) await hands.press(button(wizard, '< Back'));
}

/** Clicks Cancel and waits for the wizard to close. */
export async function cancel(hands: Hands, wizard: Locator): Promise<void> {
  await hands.press(button(wizard, 'Cancel'));
  await wizard.waitFor({ state: 'hidden' });
}
