import type { GameObjects, Scene } from 'phaser';
import {
  BLINK_STEP_MS,
  type CableId,
  containsRect,
  layoutRoom,
  listActiveLeds,
  type PortId,
  type RackHighlight,
  type RackSide,
  type RackViewModel,
  type RectMm,
  routeCables,
} from '#rack/model';
import { getLooseCableSprites } from './cable-sprites.ts';
import { CachedLayer } from './cached-layer.ts';
import { DEPTH } from './depths.ts';
import { drawHeldCable, type Feedback } from './gesture-feedback.ts';
import { listLedSprites } from './led-sprites.ts';
import { listPartSprites } from './part-sprites.ts';
import type { RackTranslator } from './rack-text.ts';
import { listRoomSprites, type RoomState } from './room-sprites.ts';
import { type CameraView, type Sprite, SpriteLayer } from './sprite-layer.ts';

/** Things that are in the user's hand, and therefore not drawn in their places. */
export interface Lifted {
  readonly cable: CableId | null;
  readonly port: PortId | null;
  readonly part: string | null;
}

const isOverlay = ({ depth }: Sprite): boolean => depth >= DEPTH.flashingLed;

/** The game objects of the room scene. */
export class RoomView {
  state: RoomState;
  readonly #hardware: CachedLayer;
  /** The flashing LEDs, and everything that is drawn above them. */
  readonly #overlay: SpriteLayer;
  readonly #feedback: SpriteLayer;
  readonly #heldCable: GameObjects.Graphics;
  readonly #requestFrame: () => void;
  #listed: { readonly state: RoomState; readonly inputs: string } | null = null;
  #cabling = '';
  #isAnimated = false;
  #blinkStep = 0;
  #blinkTimer: ReturnType<typeof setInterval> | undefined;

  constructor(scene: Scene, viewModel: RackViewModel, text: RackTranslator, requestFrame: () => void) {
    this.#hardware = new CachedLayer(scene, DEPTH.wall);
    this.#overlay = new SpriteLayer(scene);
    this.#feedback = new SpriteLayer(scene);
    this.#heldCable = scene.add.graphics().setDepth(DEPTH.held - 0.5);
    this.#requestFrame = requestFrame;
    const layout = layoutRoom(viewModel, 'rear');
    this.state = { viewModel, layout, routes: [], highlight: { devices: [], cables: [] }, text };
    this.show(viewModel, 'rear', false);
  }

  show(viewModel: RackViewModel, side: RackSide, isAnimated: boolean): void {
    const layout = layoutRoom(viewModel, side);
    // Most updates change only a node's state or groups.
    const cabling = JSON.stringify([
      viewModel.cables,
      [...layout.ports.values()].map(({ x, y }) => x + y),
      layout.racks,
    ]);
    const routes = cabling === this.#cabling ? this.state.routes : routeCables(viewModel, layout);
    this.#cabling = cabling;
    this.#isAnimated = isAnimated && (this.#isAnimated || this.#listed?.state === this.state);
    this.state = { ...this.state, viewModel, layout, routes };
  }

  restyle(change: { readonly text: RackTranslator } | { readonly highlight: RackHighlight }): void {
    this.state = { ...this.state, ...change };
  }

  /** Prepares the game objects for the next frame. `bounds` is the area that the camera can show. */
  update(
    camera: CameraView,
    bounds: RectMm,
    lifted: Lifted,
    feedback: Feedback,
    reducedMotion: boolean,
  ): void {
    const inputs = JSON.stringify([bounds, lifted, reducedMotion]);
    if (this.#listed?.state !== this.state || this.#listed.inputs !== inputs) {
      this.#listed = { state: this.state, inputs };
      this.#listHardware(bounds, lifted, reducedMotion);
    }
    this.#hardware.update(camera, bounds, this.#blinkStep);
    this.#overlay.update(camera, this.#blinkStep);
    this.#feedback.set(feedback.sprites);
    this.#feedback.update(camera);
    drawHeldCable(this.#heldCable, feedback.heldCable);
  }

  destroy(): void {
    this.#setBlinking(false);
  }

  #listHardware(bounds: RectMm, lifted: Lifted, reducedMotion: boolean): void {
    const { viewModel, layout } = this.state;
    const routes = this.state.routes.filter(({ cable }) => cable !== lifted.cable);
    const loose = (viewModel.looseCables ?? []).filter(({ port }) => port !== lifted.port);
    const emptied = layout.parts.get(lifted.part ?? '');
    const tag = this.state.text('cart.tag');
    const lit = listActiveLeds(viewModel, layout).filter(
      (led) => emptied === undefined || !containsRect(emptied, led),
    );
    const leds = listLedSprites(lit, reducedMotion);
    const sprites = [
      ...listRoomSprites({ ...this.state, routes }, bounds),
      ...viewModel.devices.flatMap((device) => listPartSprites(device, layout, lifted.part, tag)),
      ...loose.flatMap((cable) => getLooseCableSprites(cable, layout)),
      ...leds,
    ];
    const isAnimated = this.#isAnimated && !reducedMotion;
    const hardware = sprites.filter((sprite) => !isOverlay(sprite));
    this.#hardware.set(hardware, isAnimated);
    this.#overlay.set(sprites.filter(isOverlay), isAnimated);
    this.#isAnimated = false;
    this.#setBlinking(leds.some(({ isLit }) => isLit !== undefined));
  }

  /** Phaser's timers would keep its loop awake. */
  #setBlinking(isBlinking: boolean): void {
    if (isBlinking)
      this.#blinkTimer ??= setInterval(() => {
        this.#blinkStep += 1;
        this.#requestFrame();
      }, BLINK_STEP_MS);
    else {
      clearInterval(this.#blinkTimer);
      this.#blinkTimer = undefined;
    }
  }
}
