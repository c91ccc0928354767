import type { RoomPage } from './room/room-page.ts';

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
  /** Forces a render on every animation frame. */
  readonly drive: string;
}

/** The global that the rack room page exposes. `satisfies` keeps this string in sync with its declaration. */
const ROOM = 'window.__room' satisfies `window.${keyof Pick<Window, '__room'>}`;
type SceneMethod = keyof Pick<RoomPage['scene'], 'framesDrawn' | 'redraw'>;
const callScene = (method: SceneMethod): string => `${ROOM}.scene.${method}()`;

export const roomProbe: PageProbe = {
  isReady: `${ROOM} !== undefined`,
  drawnFrames: callScene('framesDrawn'),
  drive: `(() => {
    const step = () => { ${callScene('redraw')}; requestAnimationFrame(step); };
    step();
  })()`,
};

export const loopProbe: PageProbe = {
  isReady: 'window.benchPage?.readyAtMs !== undefined',
  drawnFrames: 'window.benchPage.drawnFrames',
  // These pages render continuously. The empty loop adds the same overhead as the rack room's driver.
  drive: `(() => {
    const step = () => { requestAnimationFrame(step); };
    step();
  })()`,
};
