import type { Game } from 'phaser';
import type {
  CableTargetResult,
  ClickableArea,
  DeviceId,
  Point,
  PortId,
  RackHighlight,
  RackIntent,
  RackSide,
  RackViewModel,
  SelectedCableKind,
} from '#rack/model';
import { listenToPointers } from './pointer-input.ts';
import { RackRoomRenderer } from './rack-room-renderer.ts';
import type { RackTranslator } from './rack-text.ts';
import { getClampedPixelRatio } from './room-canvas.ts';
import {
  acquirePhaser,
  activateCompiledShaders,
  hasPendingShaders,
  type PhaserInstance,
  startPhaserEarly,
} from './start-phaser.ts';
import { WallSprites } from './wall/wall-sprites.ts';

export interface RackSceneOptions {
  /**
   * The element that the racks fill. Its size must not depend on its content. The Phaser canvas extends beyond
   * it to cover the wall display, so an ancestor must clip its overflow.
   */
  readonly parent: HTMLElement;
  /** The initial view model. */
  readonly viewModel: RackViewModel;
  readonly text: RackTranslator;
  /** Returns whether motion is reduced. It is a function so that the setting can change at any time. */
  readonly reducedMotion: () => boolean;
  readonly onIntent: (intent: RackIntent) => void;
  /** Called when a plug is dropped on a port that rejects it. `note` gives the reason. */
  readonly onRejected?: (port: PortId, note: string) => void;
  /**
   * Returns the possible targets for a cable that has one end in `port`. If `lifted` is set, that cable is
   * treated as disconnected. Ports omitted from the result get no highlight or explanation.
   */
  readonly getLegalTargets: (
    port: PortId,
    cable: SelectedCableKind,
    lifted: string | null,
  ) => readonly CableTargetResult[];
  /**
   * Called with true if a lost WebGL context is not restored in time, and with false once it is restored. In
   * between, the application should show the wiring list.
   */
  readonly onUnavailable?: (isUnavailable: boolean) => void;
  /**
   * Called when the device pixel ratio changes, for example after zooming. The scene is blurry until it is
   * recreated.
   */
  readonly onPixelRatioChange?: () => void;
}

/** The interface through which the application controls the rack room. */
export interface RackScene {
  /** The layer that animates a `WallDisplay`. */
  readonly wallSprites: WallSprites;
  /** Displays a new view model, redrawing only the layers that changed. */
  update(viewModel: RackViewModel): void;
  /** Redraws everything. The result is identical to that of `update`. */
  rebuild(viewModel: RackViewModel): void;
  setText(text: RackTranslator): void;
  setView(side: RackSide): void;
  view(): RackSide;
  setCable(cable: SelectedCableKind): void;
  /** Outlines a device and moves the camera to it. Pass null to remove the outline. */
  focusDevice(device: DeviceId | null): void;
  /** Outlines devices and cables without moving the camera. */
  setHighlight(highlight: RackHighlight): void;
  zoomToPort(port: PortId): void;
  zoomBy(factor: number): void;
  fit(): void;
  cancelGesture(): void;
  /** Returns the center of a port on the page, in CSS pixels, or null if it is not on the visible side. */
  portScreenPosition(port: PortId): { x: number; y: number } | null;
  /** Like `portScreenPosition`, but for a clickable area on a device. */
  hitScreenPosition(device: DeviceId, action: ClickableArea['action']): { x: number; y: number } | null;
  /** Resolves when the room is fully rendered and the camera has stopped. */
  screenshotReady(): Promise<void>;
  /** Requests one frame. */
  redraw(): void;
  /** Returns the number of frames drawn so far. */
  framesDrawn(): number;
  destroy(): void;
}

/** Starts Phaser and loads the fonts ahead of a `createRackScene` call. Never throws. */
export function prepareRackScene(): void {
  startPhaserEarly();
  void loadFonts();
}

/** Creates the scene inside `options.parent`. Rejects if WebGL is unavailable. */
export async function createRackScene(options: RackSceneOptions): Promise<RackScene> {
  const [phaser] = await Promise.all([acquirePhaser(), loadFonts()]);
  return new PhaserRackScene(phaser, options);
}

/** How long to wait for a lost WebGL context to be restored before reporting the scene as unavailable. */
const CONTEXT_RESTORE_TIMEOUT_MS = 5000;

/** Owns the Phaser instance and its canvas, and schedules frames. */
class PhaserRackScene implements RackScene {
  readonly wallSprites: WallSprites;
  readonly #game: Game;
  /** Contains the static layers and, above them, the Phaser canvas. It receives the pointer events. */
  readonly #container = document.createElement('div');
  readonly #options: RackSceneOptions;
  readonly #pixelRatio = getClampedPixelRatio();
  readonly #room: RackRoomRenderer;
  readonly #cleanups: (() => void)[] = [];
  #viewModel: RackViewModel = { racks: [], devices: [], cables: [] };
  #frameRequest: number | null = null;
  #lastFrameAt = 0;
  #frames = 0;
  #contextLost = false;

  constructor({ game, scene }: PhaserInstance, options: RackSceneOptions) {
    this.#game = game;
    this.#options = options;
    // Count frames in Phaser's render event so that unrequested frames are included.
    game.events.on('postrender', () => {
      this.#frames += 1;
    });
    const { canvas } = game;
    let pointer = '';
    this.#container.style.cssText = 'position:relative;width:100%;height:100%';
    const backstage = this.#container.appendChild(document.createElement('div'));
    backstage.style.cssText = 'position:absolute;inset:0;overflow:hidden';
    this.wallSprites = new WallSprites(scene, this.#pixelRatio, () => this.redraw());
    options.parent.append(this.#container);
    this.#room = new RackRoomRenderer(
      scene,
      {
        backstage,
        pixelRatio: this.#pixelRatio,
        reducedMotion: options.reducedMotion,
        onIntent: options.onIntent,
        onRejected: (port, note) => options.onRejected?.(port, note),
        getLegalTargets: options.getLegalTargets,
        requestFrame: () => this.redraw(),
        setCursor: (cursor) => {
          if (cursor === pointer) return;
          pointer = cursor;
          this.#container.style.cursor = cursor;
        },
      },
      options.text,
    );
    canvas.style.cssText = 'position:absolute;z-index:1;pointer-events:none';
    this.#container.append(canvas);
    this.#watchSize();
    this.#watchPointers();
    this.#watchContext(canvas);
    this.#watchVisibility();
    this.#watchPixelRatio();
    this.update(options.viewModel);
  }

  update(viewModel: RackViewModel): void {
    this.#viewModel = viewModel;
    this.#room.update(viewModel);
  }

  rebuild(viewModel: RackViewModel): void {
    this.#viewModel = viewModel;
    this.#room.rebuild(viewModel);
  }

  setText(text: RackTranslator): void {
    this.#room.setText(text);
  }

  setView(side: RackSide): void {
    this.#room.setView(side);
  }

  view(): RackSide {
    return this.#room.view;
  }

  setCable(cable: SelectedCableKind): void {
    this.#room.setCable(cable);
  }

  focusDevice(device: DeviceId | null): void {
    this.#room.focusDevice(device, performance.now());
  }

  setHighlight(highlight: RackHighlight): void {
    this.#room.setHighlight(highlight);
  }

  zoomToPort(port: PortId): void {
    this.#room.zoomToPort(port, performance.now());
  }

  zoomBy(factor: number): void {
    this.#room.zoomBy(factor, null, performance.now(), true);
  }

  fit(): void {
    this.#room.fit(performance.now());
  }

  cancelGesture(): void {
    this.#room.cancel();
  }

  portScreenPosition(port: PortId): { x: number; y: number } | null {
    return this.#toPagePosition(this.#room.portPosition(port));
  }

  hitScreenPosition(device: DeviceId, action: ClickableArea['action']): { x: number; y: number } | null {
    return this.#toPagePosition(this.#room.hitPosition(device, action));
  }

  #toPagePosition(at: Point | null): { x: number; y: number } | null {
    if (at === null) return null;
    const box = this.#game.canvas.getBoundingClientRect();
    return { x: box.left + at.x / this.#pixelRatio, y: box.top + at.y / this.#pixelRatio };
  }

  async screenshotReady(): Promise<void> {
    await this.#room.whenIdle();
    while (hasPendingShaders(this.#game)) await new Promise(requestAnimationFrame);
  }

  redraw(): void {
    if (this.#frameRequest !== null || this.#contextLost || !this.#room.isReady) return;
    // Draw the first frame immediately, because animation frames can be delayed during page load.
    if (this.#frames === 0) {
      this.#draw();
      return;
    }
    this.#frameRequest = requestAnimationFrame(() => this.#draw());
  }

  framesDrawn(): number {
    return this.#frames;
  }

  destroy(): void {
    if (this.#frameRequest !== null) cancelAnimationFrame(this.#frameRequest);
    for (const stop of this.#cleanups) stop();
    this.#room.destroy();
    this.wallSprites.destroy();
    this.#game.destroy(true, false);
    // Phaser defers destruction until the next step, and its loop is stopped.
    this.#game.step(performance.now(), 0);
    this.#container.remove();
  }

  #draw(): void {
    this.#frameRequest = null;
    const now = performance.now();
    const isAnimating = this.#room.frame(now);
    const isSliding = this.wallSprites.frame(now);
    activateCompiledShaders(this.#game);
    this.#game.step(now, Math.min(100, now - this.#lastFrameAt));
    this.#lastFrameAt = now;
    if (isAnimating || isSliding || hasPendingShaders(this.#game)) this.redraw();
  }

  #watchSize(): void {
    const { parent } = this.#options;
    let lastSize = '';
    const apply = (): void => {
      const width = Math.max(1, Math.round(parent.clientWidth * this.#pixelRatio));
      const height = Math.max(1, Math.round(parent.clientHeight * this.#pixelRatio));
      // ResizeObserver also fires for the initial size.
      if (lastSize === `${width} ${height}`) return;
      lastSize = `${width} ${height}`;
      const [fullWidth, fullHeight] = [innerWidth, innerHeight].map((size) =>
        Math.round(size * this.#pixelRatio),
      );
      this.#growCanvas(Math.max(width, fullWidth ?? 0), Math.max(height, fullHeight ?? 0));
      this.#room.resize({ width, height });
    };
    const observer = new ResizeObserver(apply);
    observer.observe(parent);
    this.#cleanups.push(() => observer.disconnect());
    apply();
  }

  /** Grows the canvas but never shrinks it, because resizing blocks the page. */
  #growCanvas(width: number, height: number): void {
    const { canvas, scale } = this.#game;
    if (width > canvas.width || height > canvas.height)
      scale.resize(Math.max(width, canvas.width), Math.max(height, canvas.height));
    canvas.style.width = `${canvas.width / this.#pixelRatio}px`;
    canvas.style.height = `${canvas.height / this.#pixelRatio}px`;
  }

  #watchPointers(): void {
    const ratio = this.#pixelRatio;
    const scaled = (at: { x: number; y: number }) => ({ x: at.x * ratio, y: at.y * ratio });
    const stop = listenToPointers(this.#container, {
      down: (at, coarse) => this.#room.down(scaled(at), coarse, performance.now()),
      move: (at) => this.#room.move(scaled(at), performance.now()),
      up: (at) => this.#room.up(scaled(at)),
      cancel: () => this.#room.cancel(),
      leave: () => this.#room.leave(),
      doubleClick: (at) => this.#room.toggleZoomAt(scaled(at), performance.now()),
      wheel: (at, factor) => this.#room.zoomBy(factor, scaled(at), performance.now(), false),
      pinch: (at, factor, dx, dy) => {
        this.#room.pan(dx * ratio, dy * ratio, performance.now());
        this.#room.zoomBy(factor, scaled(at), performance.now(), false);
      },
    });
    this.#cleanups.push(stop);
  }

  /**
   * Handles a lost WebGL context: reports the scene as unavailable after a timeout, and redraws the room once
   * the context is restored, even though Phaser restores its own textures.
   */
  #watchContext(canvas: HTMLCanvasElement): void {
    let isUnavailable = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const setUnavailable = (next: boolean): void => {
      if (next !== isUnavailable) this.#options.onUnavailable?.(next);
      isUnavailable = next;
    };
    const lost = (): void => {
      this.#contextLost = true;
      clearTimeout(timer);
      timer = setTimeout(() => setUnavailable(true), CONTEXT_RESTORE_TIMEOUT_MS);
    };
    const restored = (): void => {
      clearTimeout(timer);
      this.#contextLost = false;
      // Let Phaser's listener restore its state first.
      timer = setTimeout(() => {
        this.#room.rebuild(this.#viewModel);
        setUnavailable(false);
      }, 0);
    };
    canvas.addEventListener('webglcontextlost', lost);
    canvas.addEventListener('webglcontextrestored', restored);
    this.#cleanups.push(() => {
      clearTimeout(timer);
      canvas.removeEventListener('webglcontextlost', lost);
      canvas.removeEventListener('webglcontextrestored', restored);
    });
  }

  #watchPixelRatio(): void {
    const controller = new AbortController();
    const watch = (): void => {
      const { signal } = controller;
      const now = matchMedia(`(resolution: ${window.devicePixelRatio}dppx)`);
      now.addEventListener('change', onChange, { once: true, signal });
    };
    const onChange = (): void => {
      if (getClampedPixelRatio() === this.#pixelRatio) watch();
      else this.#options.onPixelRatioChange?.();
    };
    this.#cleanups.push(() => controller.abort());
    watch();
  }

  #watchVisibility(): void {
    const onVisibilityChange = (): void => this.redraw();
    document.addEventListener('visibilitychange', onVisibilityChange);
    this.#cleanups.push(() => document.removeEventListener('visibilitychange', onVisibilityChange));
  }
}

/** Loads the fonts for device labels, with a timeout so that a missing font does not block the scene. */
async function loadFonts(): Promise<void> {
  const fonts = ['500 10px "IBM Plex Mono"', '600 10px "IBM Plex Mono"', '600 13px "IBM Plex Sans"'];
  const loaded = Promise.all(fonts.map((font) => document.fonts.load(font))).then(
    () => undefined,
    () => undefined,
  );
  await Promise.race([loaded, new Promise<void>((resolve) => setTimeout(resolve, 1500))]);
}
