import type { Scene } from 'phaser';
import {
  type CartLayout,
  type CartView,
  layoutCart,
  layoutOffice,
  type OfficeLayout,
  type OfficeView,
  type Point,
  type Size,
} from '#rack/model';
import { listCartSprites } from './cart-sprites.ts';
import { getClampedPixelRatio } from './cpu-canvas.ts';
import type { Feedback } from './gesture-feedback.ts';
import { listOfficeSprites } from './office-sprites.ts';
import type { RackTranslator } from './rack-text.ts';
import { SpriteLayer } from './sprite-layer.ts';
import { Tooltip } from './tooltip.ts';

/** The game objects that do not move with the room: the spares cart, the office, a held part and the tooltip. */
export class HudView {
  /** Null if the room has no cart. */
  cart: CartLayout | null = null;
  /** Null if the office is not shown. */
  office: OfficeLayout | null = null;
  readonly #scene: Scene;
  readonly #officeLayer: SpriteLayer;
  readonly #cartLayer: SpriteLayer;
  readonly #feedbackLayer: SpriteLayer;
  readonly #tooltip: Tooltip;
  /** In CSS pixels, like all positions in this scene. */
  #canvas: Size = { width: 1, height: 1 };
  #page = 0;

  constructor(scene: Scene) {
    this.#scene = scene;
    this.#cartLayer = new SpriteLayer(scene);
    this.#officeLayer = new SpriteLayer(scene);
    this.#feedbackLayer = new SpriteLayer(scene);
    this.#tooltip = new Tooltip(scene);
  }

  /** Lays out the cart for the canvas's current size. Returns the size that remains for the racks. */
  show(cart: CartView | undefined, text: RackTranslator, isAnimated: boolean): Size {
    const ratio = getClampedPixelRatio();
    const { scale, cameras } = this.#scene;
    cameras.main.setOrigin(0).setZoom(ratio);
    this.#canvas = { width: scale.width / ratio, height: scale.height / ratio };
    this.cart = cart === undefined ? null : layoutCart(cart, this.#canvas, this.#page);
    this.#cartLayer.set(this.cart === null ? [] : listCartSprites(this.cart, text), isAnimated);
    return this.cart?.room ?? this.#canvas;
  }

  /** Lays out the office in the space that `show` has left. Returns the size that remains for the racks. */
  showOffice(office: OfficeView | null, space: Size, frame: Size, isAnimated: boolean): Size {
    const isUrgent = office?.desks.some((desk) => desk !== 'working' && desk !== 'empty');
    this.office = office && layoutOffice(space, frame, isUrgent);
    this.#officeLayer.set(office && this.office ? listOfficeSprites(office, this.office) : [], isAnimated);
    return this.office?.room ?? space;
  }

  /** Takes effect with the next `show`. */
  turnPage(): void {
    this.#page = (this.cart?.page ?? 0) + 1;
  }

  /** Prepares the game objects for the next frame. */
  update({ hudSprites = [], tooltip }: Feedback, pointer: Point): void {
    const { zoom } = this.#scene.cameras.main;
    const view = { area: { x: 0, y: 0, ...this.#canvas }, zoom, overviewZoom: zoom, isSettled: true };
    this.#cartLayer.update(view);
    this.#officeLayer.update(view);
    this.#feedbackLayer.set(hudSprites);
    this.#feedbackLayer.update(view);
    this.#tooltip.show(tooltip, pointer, this.#canvas);
  }
}
