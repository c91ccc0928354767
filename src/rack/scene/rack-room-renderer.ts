import type { Scene } from 'phaser';
import {
  BLINK_STEP_MS,
  type ClickableArea,
  type DeviceId,
  hasBlinkingLeds,
  type Led,
  layoutRoom,
  listActiveLeds,
  type Point,
  type PortId,
  type RackHighlight,
  type RackSide,
  type RackViewModel,
  type RectMm,
  type RoomLayout,
  type SelectedCableKind,
  type Size,
} from '#rack/model';
import { diffViewModels, type SceneDirtyFlags } from './diff-view-models.ts';
import { LedLayer } from './led-layer.ts';
import type { RoomPaintInput } from './paint-room.ts';
import {
  getClickableAreaPosition,
  getPortPosition,
  PointerController,
  type PointerControllerHost,
} from './pointer-controller.ts';
import type { RackTranslator } from './rack-text.ts';
import { RoomCamera } from './room-camera.ts';
import { StaticRoomLayers } from './static-room-layers.ts';

/** The services that the renderer requires from its host. */
export interface RendererHost extends Omit<PointerControllerHost, 'text'> {
  /** The container for the static layers behind the Phaser canvas. */
  readonly backstage: HTMLElement;
  readonly requestFrame: () => void;
  readonly setCursor: (cursor: string) => void;
}

const emptyRoom: RackViewModel = { racks: [], devices: [], cables: [] };

/** Keeps the static layers, LEDs and pointer feedback in sync with the view model. Renders only on demand. */
export class RackRoomRenderer {
  readonly #host: RendererHost;
  readonly #camera: RoomCamera;
  readonly #staticLayers: StaticRoomLayers;
  readonly #ledLayer: LedLayer;
  readonly #pointer: PointerController;
  #text: RackTranslator;
  #viewModel = emptyRoom;
  #side: RackSide = 'rear';
  #layout: RoomLayout = layoutRoom(emptyRoom, 'rear');
  #leds: readonly Led[] = [];
  #focused: DeviceId | null = null;
  #highlight: RackHighlight = { devices: [], cables: [] };
  #lifted: string | null = null;
  #blinkStep = 0;
  #blinkTimer: ReturnType<typeof setInterval> | null = null;
  #settleTimer: ReturnType<typeof setTimeout> | null = null;
  #isHidden = false;
  #ready = false;
  #isDestroyed = false;
  #busy = true;
  #idleWaiters: (() => void)[] = [];

  constructor(scene: Scene, host: RendererHost, text: RackTranslator) {
    this.#host = host;
    this.#text = text;
    this.#camera = new RoomCamera(host.pixelRatio, host.reducedMotion);
    this.#staticLayers = new StaticRoomLayers(host.backstage, host.pixelRatio);
    this.#ledLayer = new LedLayer(scene);
    this.#pointer = new PointerController(scene, { ...host, text: () => this.#text });
  }

  /** Whether a frame can be drawn: the room has been laid out and not yet destroyed. */
  get isReady(): boolean {
    return this.#ready && !this.#isDestroyed;
  }

  get view(): RackSide {
    return this.#side;
  }

  /** Applies a new view model and redraws the layers that changed. */
  update(viewModel: RackViewModel): void {
    const changes = diffViewModels(this.#viewModel, viewModel);
    this.#viewModel = viewModel;
    this.#apply(changes);
  }

  /** Redraws everything, for example after a time jump, a language change or a lost WebGL context. */
  rebuild(viewModel: RackViewModel): void {
    this.#viewModel = viewModel;
    this.#apply({ resting: true, leds: true, places: true });
  }

  setText(text: RackTranslator): void {
    this.#text = text;
    this.rebuild(this.#viewModel);
  }

  setView(side: RackSide): void {
    if (side === this.#side) return;
    this.#side = side;
    this.#pointer.cancel();
    this.rebuild(this.#viewModel);
  }

  setCable(cable: SelectedCableKind): void {
    this.#pointer.selectCable(cable);
    this.#requestFrame();
  }

  /** Outlines a device and moves the camera to it. */
  focusDevice(device: DeviceId | null, now: number): void {
    this.#focused = device;
    const box = device === null ? undefined : this.#layout.devices.get(device);
    if (box !== undefined) this.#camera.lookAt(withCableMargin(box), now);
    this.#staticLayers.invalidate();
    this.#requestFrame();
  }

  setHighlight(highlight: RackHighlight): void {
    if (JSON.stringify(highlight) === JSON.stringify(this.#highlight)) return;
    this.#highlight = highlight;
    this.#staticLayers.invalidate();
    this.#requestFrame();
  }

  fit(now: number): void {
    this.#camera.fit(now);
    this.#requestFrame();
  }

  zoomBy(factor: number, at: Point | null, now: number, smooth: boolean): void {
    const { width, height } = this.#camera.canvas;
    this.#camera.zoom(factor, at ?? { x: width / 2, y: height / 2 }, now, smooth);
    this.#requestFrame();
  }

  pan(dx: number, dy: number, now: number): void {
    this.#camera.pan(dx, dy, now);
    this.#requestFrame();
  }

  zoomToPort(port: PortId, now: number): void {
    const placed = this.#layout.ports.get(port);
    if (placed === undefined) return;
    this.#camera.lookAt({ x: placed.cx - 90, y: placed.cy - 60, width: 180, height: 120 }, now);
    this.#requestFrame();
  }

  resize(canvas: Size): void {
    // While the racks are hidden, keep the camera where it is.
    this.#isHidden = canvas.width <= 1;
    this.#requestFrame();
    if (this.#isHidden) return;
    this.#camera.resize(this.#layout, canvas);
    this.#staticLayers.resize(canvas);
  }

  down(at: Point, coarse: boolean, now: number): void {
    this.#pointer.down(at, this.#camera.view, coarse, now);
    this.#requestFrame();
  }

  move(at: Point, now: number): void {
    const shift = this.#pointer.move(at, this.#camera.view);
    if (shift.x !== 0 || shift.y !== 0) this.#camera.pan(shift.x, shift.y, now);
    this.#requestFrame();
  }

  up(at: Point): void {
    this.#pointer.up(at, this.#camera.view);
    this.#requestFrame();
  }

  cancel(): void {
    this.#pointer.cancel();
    this.#requestFrame();
  }

  leave(): void {
    this.#pointer.leave();
    this.#requestFrame();
  }

  /** Handles a double-click by zooming in on a device or back out to the whole room. */
  toggleZoomAt(at: Point, now: number): void {
    const { view } = this.#camera;
    const x = (at.x - view.x) / view.zoom;
    const y = (at.y - view.y) / view.zoom;
    const found = [...this.#layout.devices].find(
      ([, box]) => x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height,
    );
    if (found === undefined || this.#camera.isAt(withCableMargin(found[1]))) this.fit(now);
    else this.#camera.lookAt(withCableMargin(found[1]), now);
    this.#requestFrame();
  }

  /** Returns the center of a port in canvas pixels. */
  portPosition(port: PortId): Point | null {
    return getPortPosition(this.#layout, port, this.#camera.view);
  }

  /** Returns the center of a device's clickable area in canvas pixels. */
  hitPosition(device: DeviceId, action: ClickableArea['action']): Point | null {
    return getClickableAreaPosition(this.#layout, device, action, this.#camera.view);
  }

  /** Updates all layers for one frame. Returns whether another frame is needed immediately. */
  frame(now: number): boolean {
    const isMoving = this.#camera.advance(now);
    const { view, canvas } = this.#camera;
    const lifted = this.#pointer.liftedCable();
    if (lifted !== this.#lifted) {
      this.#lifted = lifted;
      this.#staticLayers.invalidate();
    }
    const settlesIn = this.#camera.settlesIn(now);
    if (!this.#isHidden) this.#staticLayers.show(view, this.#paintInput(), settlesIn === 0);
    this.#ledLayer.setVisible(!this.#isHidden);
    this.#ledLayer.place(view, canvas, this.#blinkStep, this.#host.reducedMotion());
    this.#pointer.render(view, canvas, now);
    this.#host.setCursor(this.#pointer.cursor());
    if (!isMoving && settlesIn > 0) this.#settleAfter(settlesIn);
    this.#busy = isMoving || settlesIn > 0;
    if (!this.#busy) for (const waiter of this.#idleWaiters.splice(0)) waiter();
    return isMoving || this.#pointer.isHoldingPower();
  }

  /** Resolves when the camera has stopped and the room is rendered at full resolution. */
  async whenIdle(): Promise<void> {
    if (this.#ready && !this.#busy) return;
    this.#host.requestFrame();
    await new Promise<void>((resolve) => this.#idleWaiters.push(resolve));
  }

  /** Later updates are ignored, because React unsubscribes from a replaced scene only on its next render. */
  destroy(): void {
    this.#isDestroyed = true;
    if (this.#blinkTimer !== null) clearInterval(this.#blinkTimer);
    if (this.#settleTimer !== null) clearTimeout(this.#settleTimer);
    this.#pointer.stop();
  }

  #paintInput(): RoomPaintInput {
    const lifted = this.#lifted;
    const viewModel =
      lifted === null
        ? this.#viewModel
        : { ...this.#viewModel, cables: this.#viewModel.cables.filter((cable) => cable.id !== lifted) };
    return {
      viewModel,
      layout: this.#layout,
      text: this.#text,
      focused: this.#focused,
      highlight: this.#highlight,
    };
  }

  #apply(changes: SceneDirtyFlags): void {
    if (this.#isDestroyed) return;
    if (changes.places) {
      const before = this.#layout;
      this.#layout = layoutRoom(this.#viewModel, this.#side);
      if (before.width !== this.#layout.width || before.height !== this.#layout.height) {
        this.#camera.resize(this.#layout, this.#camera.canvas);
      }
      this.#ready = true;
    }
    if (changes.places || changes.resting || changes.leds)
      this.#pointer.update(this.#viewModel, this.#layout);
    if (changes.places || changes.resting) this.#staticLayers.invalidate();
    if (changes.places || changes.leds) this.#updateLeds();
    // Skip the frame if time advanced but nothing visible changed.
    if (changes.places || changes.resting || changes.leds) this.#requestFrame();
  }

  #updateLeds(): void {
    this.#leds = listActiveLeds(this.#viewModel, this.#layout);
    this.#ledLayer.set(this.#leds);
    const shouldBlink = hasBlinkingLeds(this.#leds) && !this.#host.reducedMotion();
    if (shouldBlink && this.#blinkTimer === null) {
      this.#blinkTimer = setInterval(() => {
        this.#blinkStep += 1;
        if (!document.hidden && !this.#isHidden) this.#host.requestFrame();
      }, BLINK_STEP_MS);
    }
    if (!shouldBlink && this.#blinkTimer !== null) {
      clearInterval(this.#blinkTimer);
      this.#blinkTimer = null;
    }
  }

  #settleAfter(ms: number): void {
    if (this.#settleTimer !== null) clearTimeout(this.#settleTimer);
    this.#settleTimer = setTimeout(() => this.#host.requestFrame(), ms + 1);
  }

  #requestFrame(): void {
    this.#busy = true;
    this.#host.requestFrame();
  }
}

/** Expands a device's bounds enough to show where its cables lead. */
function withCableMargin(box: RectMm): RectMm {
  return { x: box.x - 44, y: box.y - 60, width: box.width + 88, height: box.height + 140 };
}
