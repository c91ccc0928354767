import type { Scene } from 'phaser';
import {
  type CableKind,
  type CableTargetResult,
  type ClickableArea,
  canvasToRoom,
  createGestureTracker,
  type DeviceId,
  type GestureOutput,
  type GestureTracker,
  getPowerHoldProgress,
  type HitTestResult,
  hitTest,
  type PluggedEnd,
  POWER_BUTTON_HOLD_MS,
  type Point,
  type PortId,
  type RackIntent,
  type RackViewModel,
  type RoomLayout,
  roomToCanvas,
  type SelectedCableKind,
  type Viewport,
} from '#rack/model';
import { CableDragLayer } from './cable-drag-layer.ts';
import { HoldProgressRing } from './hold-progress-ring.ts';
import type { RackTranslator } from './rack-text.ts';
import { TooltipLayer, type TooltipLine } from './tooltip-layer.ts';
import { getDropTooltip, getHoverTooltip, getPowerHoldTooltip } from './tooltips.ts';

/** The services that the pointer controller requires from its host. */
export interface PointerControllerHost {
  readonly text: () => RackTranslator;
  readonly onIntent: (intent: RackIntent) => void;
  readonly onRejected: (port: PortId, note: string) => void;
  readonly getLegalTargets: (
    port: PortId,
    cable: SelectedCableKind,
    lifted: string | null,
  ) => readonly CableTargetResult[];
  readonly pixelRatio: number;
  readonly reducedMotion: () => boolean;
}

const NO_HIT: HitTestResult = { kind: 'background' };

/** Turns pointer input into gestures and draws their feedback: highlights, the dragged cable and tooltips. */
export class PointerController {
  readonly #host: PointerControllerHost;
  readonly #gesture: GestureTracker;
  readonly #layer: CableDragLayer;
  readonly #tooltips: TooltipLayer;
  readonly #holdRing: HoldProgressRing;
  #viewModel: RackViewModel = { racks: [], devices: [], cables: [] };
  #layout: RoomLayout | null = null;
  #targets: ReadonlyMap<PortId, CableTargetResult> = new Map();
  #targetsFor = '';
  #hover: HitTestResult = NO_HIT;
  #pointer: Point | null = null;
  #downAt = 0;
  #coarse = false;

  constructor(scene: Scene, host: PointerControllerHost) {
    this.#host = host;
    this.#layer = new CableDragLayer(scene);
    this.#tooltips = new TooltipLayer(scene, host.pixelRatio);
    this.#holdRing = new HoldProgressRing(scene, host.pixelRatio);
    this.#gesture = createGestureTracker('auto', (output) => this.#handleOutput(output));
  }

  /**
   * Returns the ID of the cable whose plug is being moved. It is drawn in the drag layer instead of the
   * static layer.
   */
  liftedCable(): string | null {
    return this.#gesture.isHoldingCable() ? (this.#gesture.context().lifted?.cable ?? null) : null;
  }

  /** Whether the user is holding a cable. */
  isHoldingCable(): boolean {
    return this.#gesture.isHoldingCable();
  }

  /** Whether a power button is held down, which animates its progress ring. */
  isHoldingPower(): boolean {
    return this.#gesture.isHoldingPower();
  }

  /** Applies a new view model. Cancels the gesture if its port or cable no longer exists. */
  update(viewModel: RackViewModel, layout: RoomLayout): void {
    this.#viewModel = viewModel;
    this.#layout = layout;
    this.#targetsFor = '';
    const { fixedPort, lifted } = this.#gesture.context();
    const portGone = fixedPort !== null && !layout.ports.has(fixedPort);
    const cableGone = lifted !== null && !viewModel.cables.some((cable) => cable.id === lifted.cable);
    if (this.#gesture.isHoldingCable() && (portGone || cableGone)) this.#gesture.send({ type: 'CANCEL' });
    this.#hover = NO_HIT;
  }

  selectCable(cable: SelectedCableKind): void {
    this.#gesture.send({ type: 'SHELF', cable });
    this.#targetsFor = '';
  }

  down(at: Point, view: Viewport, coarse: boolean, now: number): void {
    this.#coarse = coarse;
    this.#downAt = now;
    const hit = this.#hitAt(at, view);
    this.#pointer = at;
    this.#gesture.send({ type: 'DOWN', hit, at: this.#css(at), plugged: this.#pluggedAt(hit) });
  }

  /** Handles a pointer move and returns the distance by which the view should pan, in canvas pixels. */
  move(at: Point, view: Viewport): Point {
    const before = this.#pointer ?? at;
    const hit = this.#hitAt(at, view);
    this.#hover = hit;
    this.#pointer = at;
    const wasPanning = this.#gesture.isPanning();
    this.#gesture.send({ type: 'MOVE', hit, at: this.#css(at) });
    return wasPanning && this.#gesture.isPanning()
      ? { x: at.x - before.x, y: at.y - before.y }
      : { x: 0, y: 0 };
  }

  up(at: Point, view: Viewport): void {
    const hit = this.#hitAt(at, view);
    this.#pointer = at;
    this.#refreshTargets();
    const target = hit.kind === 'port' ? this.#targets.get(hit.port) : undefined;
    this.#gesture.send({
      type: 'UP',
      hit,
      at: this.#css(at),
      refusal: target !== undefined && !target.ok ? target.note : null,
    });
  }

  cancel(): void {
    this.#gesture.send({ type: 'CANCEL' });
  }

  leave(): void {
    this.#hover = NO_HIT;
    if (!this.#gesture.isHoldingCable()) this.#pointer = null;
  }

  /** Returns the CSS cursor for the current state. */
  cursor(): string {
    if (this.#gesture.isPanning()) return 'grabbing';
    if (this.#gesture.isHoldingCable()) return 'crosshair';
    return this.#hover.kind === 'background' || this.#hover.kind === 'device' ? 'default' : 'pointer';
  }

  /** Draws the highlight rings, dragged cable and tooltip for this viewport. */
  render(view: Viewport, canvas: { width: number; height: number }, now: number): void {
    this.#layer.clearRings();
    this.#holdRing.hide();
    if (this.#layout === null) return;
    if (this.#gesture.isHoldingPower()) this.#renderPowerHold(view, canvas, now);
    else if (this.#gesture.isHoldingCable()) this.#renderDrag(view, canvas);
    else {
      this.#layer.hideCable();
      this.#renderHover(view, canvas);
    }
  }

  stop(): void {
    this.#gesture.stop();
  }

  #renderHover(view: Viewport, canvas: { width: number; height: number }): void {
    // The view may have moved while the pointer was stationary.
    if (this.#hover.kind !== 'background' && this.#pointer !== null)
      this.#hover = this.#hitAt(this.#pointer, view);
    const hover = this.#hover;
    const port = hover.kind === 'port' ? this.#layout?.ports.get(hover.port) : undefined;
    if (port !== undefined) this.#layer.showRing(port, 'hover', view, false);
    if (hover.kind === 'systemDisk') {
      const bay = findClickableArea(this.#layout, hover.device, 'systemDisk');
      if (bay !== undefined) this.#layer.showRing({ ...bay, ...getCenter(bay) }, 'hover', view, false);
    }
    this.#showTooltip(getHoverTooltip(this.#hover, this.#viewModel, this.#host.text()), canvas);
  }

  #renderPowerHold(view: Viewport, canvas: { width: number; height: number }, now: number): void {
    const { pressed } = this.#gesture.context();
    if (pressed.kind !== 'power') return;
    const button = findClickableArea(this.#layout, pressed.device, 'power');
    if (button === undefined) return;
    const { cx, cy } = getCenter(button);
    const heldMs = now - this.#downAt;
    this.#holdRing.show(
      getPowerHoldProgress(heldMs, this.#host.reducedMotion()),
      roomToCanvas(view, { x: cx, y: cy }),
      button.width * view.zoom,
    );
    const seconds = Math.max(1, Math.ceil((POWER_BUTTON_HOLD_MS - heldMs) / 1000));
    this.#showTooltip(
      getPowerHoldTooltip(pressed.device, seconds, this.#viewModel, this.#host.text()),
      canvas,
    );
  }

  #renderDrag(view: Viewport, canvas: { width: number; height: number }): void {
    this.#refreshTargets();
    const { fixedPort, over } = this.#gesture.context();
    const from = fixedPort === null ? undefined : this.#layout?.ports.get(fixedPort);
    for (const target of this.#targets.values()) {
      const port = this.#layout?.ports.get(target.port);
      if (port !== undefined && target.ok)
        this.#layer.showRing(port, 'legal', view, over.kind === 'port' && over.port === target.port);
    }
    if (from === undefined || this.#pointer === null) return;
    const aim = over.kind === 'port' ? this.#layout?.ports.get(over.port) : undefined;
    const target = aim === undefined ? undefined : this.#targets.get(aim.id);
    if (aim !== undefined && target !== undefined && !target.ok)
      this.#layer.showRing(aim, 'illegal', view, true);
    const end =
      aim !== undefined && target?.ok === true ? { x: aim.cx, y: aim.cy } : canvasToRoom(view, this.#pointer);
    this.#layer.showCable(
      this.#draggedCableKind(target),
      { x: from.cx, y: from.cy + from.height * 0.2 },
      end,
      view,
    );
    this.#showTooltip(
      aim === undefined || target === undefined
        ? []
        : getDropTooltip(target, this.#viewModel, this.#host.text()),
      canvas,
    );
  }

  #draggedCableKind(target: CableTargetResult | undefined): CableKind {
    const { lifted, shelf } = this.#gesture.context();
    if (lifted !== null) return lifted.cableKind;
    if (shelf !== 'auto') return shelf;
    if (target !== undefined) return target.cableKind;
    const first = [...this.#targets.values()].find((each) => each.ok);
    return first?.cableKind ?? 'lan';
  }

  #showTooltip(lines: readonly TooltipLine[], canvas: { width: number; height: number }): void {
    if (this.#pointer === null) this.#tooltips.show([], 0, 0, canvas);
    else this.#tooltips.show(lines, this.#pointer.x, this.#pointer.y, canvas);
  }

  #refreshTargets(): void {
    const { fixedPort, lifted, shelf } = this.#gesture.context();
    const key = `${fixedPort}|${lifted?.cable ?? ''}|${shelf}`;
    if (key === this.#targetsFor) return;
    this.#targetsFor = key;
    const list =
      fixedPort === null
        ? []
        : this.#host.getLegalTargets(fixedPort, lifted?.cableKind ?? shelf, lifted?.cable ?? null);
    this.#targets = new Map(list.map((target) => [target.port, target]));
  }

  #pluggedAt(hit: HitTestResult): PluggedEnd | null {
    if (hit.kind !== 'port') return null;
    const cable = this.#viewModel.cables.find((each) => each.from === hit.port || each.to === hit.port);
    if (cable === undefined) return null;
    return {
      cable: cable.id,
      cableKind: cable.cableKind,
      otherPort: cable.from === hit.port ? cable.to : cable.from,
    };
  }

  #hitAt(at: Point, view: Viewport): HitTestResult {
    if (this.#layout === null) return NO_HIT;
    const point = canvasToRoom(view, at);
    const reach = ((this.#coarse ? 14 : 3) * this.#host.pixelRatio) / view.zoom;
    return hitTest(this.#layout, point.x, point.y, Math.max(2, reach));
  }

  #css(at: Point): Point {
    return { x: at.x / this.#host.pixelRatio, y: at.y / this.#host.pixelRatio };
  }

  #handleOutput(output: GestureOutput): void {
    if (output.type === 'intent') this.#host.onIntent(output.intent);
    else this.#host.onRejected(output.port, output.note);
  }
}

/** Returns the center of a port in canvas pixels, or null if it is not on the visible side. */
export function getPortPosition(layout: RoomLayout, port: PortId, view: Viewport): Point | null {
  const placed = layout.ports.get(port);
  return placed === undefined ? null : roomToCanvas(view, { x: placed.cx, y: placed.cy });
}

/** Returns the center of a clickable area in canvas pixels, or null if it is not on the visible side. */
export function getClickableAreaPosition(
  layout: RoomLayout,
  device: DeviceId,
  action: ClickableArea['action'],
  view: Viewport,
): Point | null {
  const hit = findClickableArea(layout, device, action);
  if (hit === undefined) return null;
  const { cx, cy } = getCenter(hit);
  return roomToCanvas(view, { x: cx, y: cy });
}

function findClickableArea(layout: RoomLayout | null, device: DeviceId, action: ClickableArea['action']) {
  return layout?.hits.find((hit) => hit.device === device && hit.action === action);
}

function getCenter({ x, y, width, height }: ClickableArea): { readonly cx: number; readonly cy: number } {
  return { cx: x + width / 2, cy: y + height / 2 };
}
