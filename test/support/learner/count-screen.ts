import type { Page } from 'playwright-core';

/** Lists the controls and words in the viewport. The rack is a canvas, so its ports and labels are omitted. */
export function listScreenContents(page: Page): Promise<{ controls: string[]; words: string[] }> {
  return page.evaluate(() => {
    const isVisible = (element: Element) => {
      const { width, height, top, bottom } = element.getBoundingClientRect();
      const isInViewport = width > 1 && height > 1 && bottom > 0 && top < innerHeight;
      return isInViewport && element.checkVisibility({ visibilityProperty: true });
    };
    const all = [...document.body.querySelectorAll('*')].filter(isVisible);
    const controls = all
      .filter((element) =>
        element.matches('button, a[href], input, select, textarea, summary, [tabindex="0"]'),
      )
      .map((element) => element.ariaLabel ?? element.textContent);
    const words = all
      .flatMap((element) => [...element.childNodes].filter((node) => node instanceof Text))
      .flatMap(({ data }) => data.split(/\s+/))
      .filter((word) => /[\p{L}\d]/u.test(word));
    return { controls, words };
  });
}
