import type { GameObjects, Scene } from 'phaser';
import type { Point, Size } from '#rack/model';
import { SANS_FONT } from './colors.ts';
import { DEPTH } from './depths.ts';

export interface TooltipLine {
  readonly text: string;
  readonly color: string;
}

const MAX_WIDTH = 420;
const PADDING = { x: 11, y: 7 };
const LINE_GAP = 3;
const POINTER_GAP = 18;

/** The tooltip next to the pointer. Positions are in CSS pixels. */
export class Tooltip {
  readonly #scene: Scene;
  readonly #box: GameObjects.Graphics;
  #lines: readonly GameObjects.Text[] = [];
  #content = '';

  constructor(hud: Scene) {
    this.#scene = hud;
    this.#box = hud.add.graphics().setDepth(DEPTH.tooltip);
  }

  /** Shows the lines, and keeps them on the canvas. An empty list hides the tooltip. */
  show(lines: readonly TooltipLine[], at: Point, canvas: Size): void {
    this.#setLines(lines, Math.min(MAX_WIDTH, canvas.width - 8) - 2 * PADDING.x);
    this.#box.clear();
    if (lines.length === 0) return;
    const width = Math.max(...this.#lines.map((line) => line.width)) + 2 * PADDING.x;
    const height = this.#lines.reduce((sum, line) => sum + line.height + LINE_GAP, 2 * PADDING.y - LINE_GAP);
    const [x, y] = [placeBeside(at.x, width, canvas.width), placeBeside(at.y, height, canvas.height)];
    this.#box.fillStyle(0x10161c, 0.96).fillRoundedRect(x, y, width, height, 6);
    this.#box.lineStyle(1, 0x3b4955).strokeRoundedRect(x + 0.5, y + 0.5, width, height, 6);
    let top = y + PADDING.y;
    for (const line of this.#lines) {
      line.setPosition(x + PADDING.x, top);
      top += line.height + LINE_GAP;
    }
  }

  #setLines(lines: readonly TooltipLine[], width: number): void {
    const resolution = this.#scene.cameras.main.zoom;
    const content = JSON.stringify([lines, width, resolution]);
    if (content === this.#content) return;
    this.#content = content;
    for (const line of this.#lines) line.destroy();
    this.#lines = lines.map(({ text, color }, index) =>
      this.#scene.add
        .text(0, 0, text, {
          fontFamily: SANS_FONT,
          fontSize: 13,
          fontStyle: index === 0 ? '600' : '400',
          // Without metrics, Phaser would measure the font for each line.
          metrics: { ascent: 13, descent: 4, fontSize: 17 },
          color,
          resolution,
          wordWrap: { width },
        })
        .setDepth(DEPTH.tooltip),
    );
  }
}

function placeBeside(pointer: number, length: number, limit: number): number {
  const after = pointer + POINTER_GAP;
  return Math.round(Math.max(4, after + length > limit ? pointer - POINTER_GAP - length : after));
}
