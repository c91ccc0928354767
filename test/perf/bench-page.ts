/** The values that the comparison pages in `test/perf/pages` expose to the benchmark. */
export interface BenchPage {
  /** `performance.now()` after the first frame; undefined until then. */
  readonly readyAtMs: number | undefined;
  /** The number of frames drawn since the page loaded. */
  readonly drawnFrames: number;
}

declare global {
  interface Window {
    benchPage?: BenchPage;
  }
}

/**
 * Expressions that the benchmark evaluates in a page. They differ by page because the rack room renders on
 * demand, whereas the comparison pages run Phaser's loop.
 */
export interface PageProbe {
  readonly isReady: string;
  readonly drawnFrames: string;
  /** Makes the page draw on every animation frame. */
  readonly drive: string;
}

/** The global that the rack room page exposes. `satisfies` keeps this string in sync with its declaration. */
const ROOM = 'window.__room' satisfies `window.${keyof Pick<Window, '__room'>}`;

export const roomProbe: PageProbe = {
  isReady: `${ROOM} !== undefined`,
  drawnFrames: `${ROOM}.scene.framesDrawn()`,
  // Each zoom starts before the previous one has ended, so the camera never rests.
  drive: `(() => {
    let isClose = false;
    const zoom = () => ((isClose = !isClose) ? ${ROOM}.scene.zoomToDevice('dev:SW-A7') : ${ROOM}.scene.fit());
    let zoomedAt = -Infinity;
    const step = (now) => {
      if (now - zoomedAt >= 400) { zoomedAt = now; zoom(); }
      requestAnimationFrame(step);
    };
    requestAnimationFrame(step);
  })()`,
};

export const loopProbe: PageProbe = {
  isReady: 'window.benchPage?.readyAtMs !== undefined',
  drawnFrames: 'window.benchPage.drawnFrames',
  // These pages render continuously.
  drive: 'undefined',
};
