import {
  type ClickableArea,
  type DeviceId,
  findClickableArea,
  getBounds,
  getCenter,
  type HitTestResult,
  inflateRect,
  type Point,
  type PortId,
  type RackHighlight,
  type RackSide,
  type RackViewModel,
  type RectMm,
  type SelectedCableKind,
} from '#rack/model';
import { CameraControls } from './camera-controls.ts';
import { getClampedPixelRatio } from './cpu-canvas.ts';
import type { RackScene, RackSceneOptions } from './rack-scene.ts';
import type { RackTranslator } from './rack-text.ts';
import { RenderLoop } from './render-loop.ts';
import { RoomController } from './room-controller.ts';
import { RoomView } from './room-view.ts';
import { type PhaserGame, startPhaser } from './start-phaser.ts';
import { Tooltip } from './tooltip.ts';
import { fillParent, watchContext } from './watch-canvas.ts';

/** The space around a device that shows where its cables lead, in mm. */
const DEVICE_MARGIN = 60;
const PORT_MARGIN = 60;
const FONT_TIMEOUT_MS = 1500;

/** Loads the fonts for the labels, with a timeout so that a missing font does not block the scene. */
export async function loadRackFonts(): Promise<void> {
  const fonts = ['500 10px "IBM Plex Mono"', '600 10px "IBM Plex Mono"', '600 13px "IBM Plex Sans"'];
  const loaded = Promise.allSettled(fonts.map((font) => document.fonts.load(font)));
  await Promise.race([loaded, new Promise((resolve) => setTimeout(resolve, FONT_TIMEOUT_MS))]);
}

/** Creates the scene inside `options.parent`. Rejects if Phaser cannot start. */
export async function createRackScene(options: RackSceneOptions): Promise<RackScene> {
  const [phaser] = await Promise.all([startPhaser(options.parent), loadRackFonts()]);
  return new PhaserRackScene(phaser, options);
}

class PhaserRackScene implements RackScene {
  readonly #phaser: PhaserGame;
  readonly #options: RackSceneOptions;
  readonly #lifetime = new AbortController();
  readonly #loop: RenderLoop;
  readonly #camera: CameraControls;
  readonly #view: RoomView;
  readonly #controller: RoomController;
  readonly #tooltip: Tooltip;
  /** The sizes to which the cameras were last adapted. */
  #sizes = '';
  /** The area that the camera showed for the selection, and when it started to move there. */
  #followed: { readonly area: RectMm; readonly at: number } | null = null;

  constructor(phaser: PhaserGame, options: RackSceneOptions) {
    const { game, room, hud } = phaser;
    const { signal } = this.#lifetime;
    const requestFrame = () => this.#loop.requestFrame();
    this.#phaser = phaser;
    this.#options = options;
    this.#loop = new RenderLoop(game, () => this.#prepareFrame());
    this.#camera = new CameraControls(room, options.reducedMotion);
    this.#view = new RoomView(room, options.viewModel, options.text, requestFrame);
    this.#tooltip = new Tooltip(hud);
    const onDoubleClick = this.#toggleZoom.bind(this);
    const host = { options, camera: this.#camera, view: this.#view, onDoubleClick, requestFrame };
    this.#controller = new RoomController(room, host, signal);
    const onResize = (isHidden: boolean) => {
      this.#loop.setPaused(isHidden);
      this.#adaptCameras();
      // Resizing clears the canvas.
      this.#loop.drawNow();
    };
    const onContextChange = (isLost: boolean) => {
      options.onUnavailable?.(isLost);
      requestFrame();
    };
    fillParent(game, options.parent, onResize, signal);
    watchContext(game, onContextChange, signal);
  }

  update(viewModel: RackViewModel): void {
    if (JSON.stringify(viewModel) !== JSON.stringify(this.#view.state.viewModel))
      this.#show(viewModel, this.view(), true);
  }

  rebuild(viewModel: RackViewModel): void {
    this.#show(viewModel, this.view(), false);
  }

  setText(text: RackTranslator): void {
    this.#change(() => this.#view.restyle({ text }));
  }

  setView(side: RackSide): void {
    if (side !== this.view()) this.#show(this.#view.state.viewModel, side, false);
  }

  view(): RackSide {
    return this.#view.state.layout.side;
  }

  setCable(cable: SelectedCableKind): void {
    this.#change(() => this.#controller.selectCable(cable));
  }

  setHighlight(highlight: RackHighlight): void {
    if (JSON.stringify(highlight) !== JSON.stringify(this.#view.state.highlight))
      this.#change(() => this.#view.restyle({ highlight }));
  }

  followSelection(devices: readonly DeviceId[]): void {
    this.#change(() => {
      const area = this.#getDeviceArea(devices);
      if (area === null) {
        if (this.#followed !== null && this.#camera.isHeadingFor(this.#followed.area)) this.fit();
      } else if (!this.#camera.isShowing(inflateRect(area, -DEVICE_MARGIN), area)) {
        this.#followed = { area, at: performance.now() };
        this.#camera.show(area);
      }
    });
  }

  zoomToDevice(device: DeviceId): void {
    const area = this.#getDeviceArea([device]);
    if (area !== null) this.#change(() => this.#camera.show(area));
  }

  zoomToPort(port: PortId): void {
    const placed = this.#view.state.layout.ports.get(port);
    if (placed !== undefined) this.#change(() => this.#camera.show(inflateRect(placed, PORT_MARGIN)));
  }

  zoomBy(factor: number): void {
    this.#change(() => this.#camera.zoomBy(factor));
  }

  fit(): void {
    this.#change(() => this.#camera.showOverview());
  }

  portScreenPosition(port: PortId): Point | null {
    return this.#toPage(this.#view.state.layout.ports.get(port));
  }

  hitScreenPosition(device: DeviceId, action: ClickableArea['action']): Point | null {
    return this.#toPage(findClickableArea(this.#view.state.layout, device, action));
  }

  async screenshotReady(): Promise<void> {
    while (!this.#loop.isIdle) await new Promise(requestAnimationFrame);
  }

  onFrame(listener: () => void): () => void {
    return this.#loop.onFrame(listener);
  }

  framesDrawn(): number {
    return this.#loop.framesDrawn;
  }

  destroy(): void {
    this.#lifetime.abort();
    this.#view.destroy();
    this.#loop.destroy();
  }

  /** Ignores a change after `destroy`, because React unsubscribes only on its next render. */
  #change(apply: () => void): void {
    if (this.#lifetime.signal.aborted) return;
    apply();
    this.#loop.requestFrame();
  }

  #show(viewModel: RackViewModel, side: RackSide, isAnimated: boolean): void {
    this.#change(() => {
      this.#view.show(viewModel, side, isAnimated);
      this.#controller.revalidate();
      this.#adaptCameras();
    });
  }

  #adaptCameras(): void {
    const { game, hud } = this.#phaser;
    const { layout } = this.#view.state;
    const { width, height } = game.scale;
    const ratio = getClampedPixelRatio();
    const sizes = [layout.width, layout.height, width, height, ratio].join();
    if (sizes === this.#sizes) return;
    this.#sizes = sizes;
    hud.cameras.main.setOrigin(0).setZoom(ratio);
    this.#camera.resize(layout, { width, height }, ratio);
  }

  #prepareFrame(): boolean {
    const { game, room } = this.#phaser;
    const { feedback, lifted, input, isAnimating } = this.#controller;
    const camera = this.#camera.view;
    const ratio = getClampedPixelRatio();
    const { x, y } = input.position ?? { x: 0, y: 0 };
    this.#view.update(camera, this.#camera.bounds, lifted, feedback, this.#options.reducedMotion());
    const canvas = { width: game.scale.width / ratio, height: game.scale.height / ratio };
    this.#tooltip.show(feedback.tooltip, { x: x / ratio, y: y / ratio }, canvas);
    room.input.setDefaultCursor(feedback.cursor);
    return isAnimating || !camera.isSettled || room.tweens.getTweens().length > 0;
  }

  /** Zooms in on a device or back out, unless the first click has just moved the camera. */
  #toggleZoom(hit: HitTestResult, firstPressAt: number): void {
    const area = 'device' in hit ? this.#getDeviceArea([hit.device]) : null;
    if (this.#followed !== null && this.#followed.at >= firstPressAt) return;
    if (area === null || this.#camera.isHeadingFor(area)) this.#camera.showOverview();
    else this.#camera.show(area);
  }

  #getDeviceArea(devices: readonly DeviceId[]): RectMm | null {
    const boxes = devices.flatMap((id) => this.#view.state.layout.devices.get(id) ?? []);
    return boxes.length === 0 ? null : inflateRect(getBounds(boxes), DEVICE_MARGIN);
  }

  #toPage(area: RectMm | undefined): Point | null {
    if (area === undefined || this.#lifetime.signal.aborted) return null;
    const { x, y } = this.#camera.toCanvas(getCenter(area));
    const { left, top } = this.#options.parent.getBoundingClientRect();
    const ratio = getClampedPixelRatio();
    return { x: left + x / ratio, y: top + y / ratio };
  }
}
