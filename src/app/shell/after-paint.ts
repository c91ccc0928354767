/** Resolves once the browser has had time to show a progress message. Building then blocks for up to a second. */
export const afterPaint = (): Promise<void> =>
  new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
