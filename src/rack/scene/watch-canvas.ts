import { type Game, Renderer } from 'phaser';
import { getClampedPixelRatio } from './cpu-canvas.ts';

/** How long to wait for a lost WebGL context to be restored before reporting the scene as unavailable. */
const CONTEXT_RESTORE_TIMEOUT_MS = 5000;

/**
 * Gives the canvas its parent's size, with one canvas pixel per device pixel, which none of Phaser's scale modes
 * does. `onResize` is also called for the initial size, and with true whenever the parent is hidden.
 */
export function fillParent(
  { canvas, scale }: Game,
  parent: HTMLElement,
  onResize: (isHidden: boolean) => void,
  signal: AbortSignal,
): void {
  let applied = '';
  const apply = () => {
    const ratio = getClampedPixelRatio();
    const [width, height] = [Math.round(parent.clientWidth * ratio), Math.round(parent.clientHeight * ratio)];
    if (applied === `${width} ${height} ${ratio}`) return;
    applied = `${width} ${height} ${ratio}`;
    const isHidden = width === 0 || height === 0;
    canvas.style.width = `${width / ratio}px`;
    canvas.style.height = `${height / ratio}px`;
    if (!isHidden) scale.resize(width, height);
    onResize(isHidden);
  };
  const watchPixelRatio = () => {
    const query = matchMedia(`(resolution: ${window.devicePixelRatio}dppx)`);
    query.addEventListener('change', watchPixelRatio, { once: true, signal });
    apply();
  };
  const observer = new ResizeObserver(apply);
  observer.observe(parent);
  signal.addEventListener('abort', () => observer.disconnect());
  canvas.style.position = 'absolute';
  watchPixelRatio();
}

/** Reports a WebGL context that stays lost, and every restored one. Phaser restores the textures. */
export function watchContext(
  { renderer }: Game,
  onChange: (isLost: boolean) => void,
  signal: AbortSignal,
): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  renderer.on(Renderer.Events.LOSE_WEBGL, () => {
    timer = setTimeout(() => onChange(true), CONTEXT_RESTORE_TIMEOUT_MS);
  });
  renderer.on(Renderer.Events.RESTORE_WEBGL, () => {
    clearTimeout(timer);
    onChange(false);
  });
  signal.addEventListener('abort', () => clearTimeout(timer));
}
