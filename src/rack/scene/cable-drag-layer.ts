import type { GameObjects, Scene } from 'phaser';
import {
  type CableKind,
  cableThickness,
  createHangingCurve,
  type PlacedPort,
  type Point,
  roomToCanvas,
  type Viewport,
} from '#rack/model';
import { cableColors, ringColors } from './colors.ts';
import { paintPlug } from './paint-cable.ts';
import { PaintedTexture } from './painted-texture.ts';

const STRIP = 32;
const PLUG = 96;
const RING = 96;
const SEGMENTS = 26;

type Context = CanvasRenderingContext2D;

/** Draws the port highlight rings, and the cable and plug that the user is dragging. */
export class CableDragLayer {
  readonly #scene: Scene;
  readonly #rings: GameObjects.Image[] = [];
  readonly #rope: GameObjects.Rope;
  readonly #plug: GameObjects.Image;
  #used = 0;

  constructor(scene: Scene) {
    this.#scene = scene;
    const points = Array.from({ length: SEGMENTS + 1 }, (_, index) => ({ x: index * 10, y: 0 }));
    this.#rope = scene.add.rope(0, 0, '__WHITE', undefined, points as never);
    this.#rope.setDepth(20).setVisible(false);
    this.#plug = scene.add.image(0, 0, '__WHITE').setDepth(21).setVisible(false);
  }

  /** Hides all rings before a new frame is drawn. */
  clearRings(): void {
    this.#used = 0;
    for (const ring of this.#rings) ring.setVisible(false);
  }

  /** Draws a highlight ring around a port or a similar small object. */
  showRing(
    port: Pick<PlacedPort, 'cx' | 'cy' | 'width' | 'height'>,
    style: keyof typeof ringColors,
    view: Viewport,
    strong: boolean,
  ): void {
    const image = this.#rings[this.#used] ?? this.#addRing();
    this.#used += 1;
    const at = roomToCanvas(view, { x: port.cx, y: port.cy });
    const grow = strong ? 2.1 : 1.75;
    image.setTexture(this.#ringTexture(style));
    image.setPosition(at.x, at.y);
    image.setDisplaySize(port.width * view.zoom * grow, port.height * view.zoom * grow);
    image.setAlpha(strong ? 1 : 0.8).setVisible(true);
  }

  /** Draws the dragged cable from its fixed port to the pointer. Both points are in room coordinates. */
  showCable(kind: CableKind, from: Point, to: Point, view: Viewport): void {
    const scale = (cableThickness[kind] * 2 * view.zoom) / STRIP;
    this.#rope.setTexture(this.#stripTexture(kind));
    this.#rope.setScale(scale);
    const curve = createHangingCurve(from, to, SEGMENTS);
    curve.forEach((point, index) => {
      const place = this.#rope.points[index];
      if (place === undefined) return;
      const at = roomToCanvas(view, point);
      place.x = at.x / scale;
      place.y = at.y / scale;
    });
    this.#rope.setDirty();
    this.#rope.setVisible(true);
    const end = roomToCanvas(view, to);
    const plug = (34 * view.zoom) / PLUG;
    this.#plug.setTexture(this.#plugTexture(kind)).setPosition(end.x, end.y).setScale(plug).setVisible(true);
  }

  /** Hides the dragged cable and its plug. */
  hideCable(): void {
    this.#rope.setVisible(false);
    this.#plug.setVisible(false);
  }

  // Textures are created on first use to reduce startup time.

  #ringTexture(style: keyof typeof ringColors): string {
    return this.#texture(`ring-${style}`, RING, (context) => paintRing(context, ringColors[style]));
  }

  #stripTexture(kind: CableKind): string {
    return this.#texture(`strip-${kind}`, STRIP, (context) => paintStrip(context, kind));
  }

  #plugTexture(kind: CableKind): string {
    return this.#texture(`plug-${kind}`, PLUG, (context) => paintLoosePlug(context, kind));
  }

  #texture(key: string, size: number, paint: (context: Context) => void): string {
    if (!this.#scene.textures.exists(key)) {
      new PaintedTexture(this.#scene, key, size, size, ({ context }) => {
        if (context !== null) paint(context);
      });
    }
    return key;
  }

  #addRing(): GameObjects.Image {
    const image = this.#scene.add.image(0, 0, '__WHITE').setDepth(15);
    this.#rings.push(image);
    return image;
  }
}

/** Paints the cross-section of a cable and its shadow, which is then stretched along the curve. */
function paintStrip(context: Context, kind: CableKind): void {
  const { body, gloss, dark } = cableColors[kind];
  const across = context.createLinearGradient(0, 0, 0, STRIP);
  across.addColorStop(0.22, `${dark}00`);
  across.addColorStop(0.26, dark);
  across.addColorStop(0.32, body);
  across.addColorStop(0.38, gloss);
  across.addColorStop(0.46, body);
  across.addColorStop(0.66, body);
  across.addColorStop(0.74, dark);
  across.addColorStop(0.75, 'rgba(0,0,0,0.4)');
  across.addColorStop(0.98, 'rgba(0,0,0,0)');
  context.fillStyle = across;
  context.fillRect(0, 0, STRIP, STRIP);
}

function paintLoosePlug(context: Context, kind: CableKind): void {
  const port = { width: PLUG * 0.8, height: PLUG * 0.66, cx: PLUG / 2, cy: PLUG / 2 };
  paintPlug(context, port, kind);
}

function paintRing(context: Context, color: string): void {
  const inset = 18;
  for (const [width, alpha] of [
    [16, 0.12],
    [10, 0.22],
    [5, 1],
  ] as const) {
    context.globalAlpha = alpha;
    context.strokeStyle = color;
    context.lineWidth = width;
    context.beginPath();
    context.roundRect(inset, inset, RING - 2 * inset, RING - 2 * inset, 12);
    context.stroke();
  }
}
