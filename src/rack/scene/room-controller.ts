import type { Scene } from 'phaser';
import {
  type CableTargetResult,
  containsRect,
  createGestureTracker,
  findPlaceAt,
  type GestureOutput,
  type GestureTracker,
  type HitTestResult,
  hitTest,
  hitTestCart,
  hitTestLoosePlugs,
  type Movable,
  type Place,
  type PlaceResult,
  type PluggedEnd,
  type Point,
  type PortId,
  type SelectedCableKind,
} from '#rack/model';
import type { CameraControls } from './camera-controls.ts';
import { getClampedPixelRatio } from './cpu-canvas.ts';
import {
  type Feedback,
  getCableFeedback,
  getHoverFeedback,
  getPowerHoldFeedback,
  NO_FEEDBACK,
} from './gesture-feedback.ts';
import type { HudView } from './hud-view.ts';
import { getPartFeedback } from './part-feedback.ts';
import type { RackSceneOptions } from './rack-scene.ts';
import { type InputHost, RoomInput } from './room-input.ts';
import type { Lifted, RoomView } from './room-view.ts';

export interface ControllerHost {
  readonly options: RackSceneOptions;
  readonly camera: CameraControls;
  readonly view: RoomView;
  readonly hud: HudView;
  readonly turnCartPage: () => void;
  /** Turns to the other side of the racks if none of these places is visible. */
  readonly revealPlaces: (places: readonly Place[]) => void;
  readonly onDoubleClick: InputHost['onDoubleClick'];
  readonly requestFrame: () => void;
}

/** A port can be missed by this much, in mm, where the pointer is on a part that can be dragged. */
const REACH_ON_PARTS = 3;

/** Connects the gesture machine to the room: what is under the pointer, and where the held object can go. */
export class RoomController {
  readonly input: RoomInput;
  readonly #host: ControllerHost;
  readonly #gesture: GestureTracker;
  #ports: { readonly key: string; readonly targets: ReadonlyMap<PortId, CableTargetResult> } | null = null;
  #places: { readonly held: Movable; readonly results: readonly PlaceResult[] } | null = null;
  #revealedFor: Movable | null = null;

  constructor(scene: Scene, host: ControllerHost, signal: AbortSignal) {
    const { camera, requestFrame, onDoubleClick } = host;
    this.#host = host;
    this.#gesture = createGestureTracker('auto', (output) => this.#handleOutput(output));
    signal.addEventListener('abort', () => this.#gesture.stop());
    this.input = new RoomInput(
      scene,
      {
        gesture: this.#gesture,
        camera,
        letsPageScroll: host.options.letsPageScroll === true,
        hitTest: (at, reach) => this.#hitTest(at, reach),
        findPlug: (hit) => this.#findPlug(hit),
        findMovable: (hit) => this.#findMovable(hit),
        findPlace: (at, reach) => this.#findPlace(at, reach),
        findRefusal: (hit) => this.#findRefusal(hit),
        onDoubleClick,
        onChange: () => {
          this.#revealPlaces();
          requestFrame();
        },
      },
      signal,
    );
  }

  /** Whether the feedback changes while the pointer is still. */
  get isAnimating(): boolean {
    return this.#gesture.isHoldingPower();
  }

  get lifted(): Lifted {
    const { lifted, fixedPort } = this.#gesture.context();
    const held = this.#gesture.getHeldPart();
    const part = held !== null && 'part' in held ? held.part : null;
    return this.#gesture.isHoldingCable()
      ? { cable: lifted?.cable ?? null, port: fixedPort, part }
      : { cable: null, port: null, part };
  }

  get feedback(): Feedback {
    const { camera, view, hud, options } = this.#host;
    const { position, pressedAt } = this.input;
    const context = this.#gesture.context();
    const held = this.#gesture.getHeldPart();
    if (held !== null) {
      const [pointer, zoom] = [position && toCss(position), camera.view.zoom / getClampedPixelRatio()];
      return getPartFeedback(
        { held, places: this.#getPlaces(), aim: this.input.place, pointer, zoom },
        hud.cart,
        view.state,
      );
    }
    if (position !== null && this.#gesture.isHoldingCable())
      return getCableFeedback(context, this.#getPortTargets(), camera.toRoom(position), view.state);
    if (this.#gesture.isPanning()) return { ...NO_FEEDBACK, cursor: 'grabbing' };
    return this.#gesture.isHoldingPower()
      ? getPowerHoldFeedback(
          context.pressed,
          performance.now() - pressedAt,
          options.reducedMotion(),
          view.state,
        )
      : getHoverFeedback(this.input.hover, hud.cart, view.state);
  }

  selectCable(cable: SelectedCableKind): void {
    this.#gesture.send({ type: 'SHELF', cable });
  }

  /** Call this after the room has changed. It cancels a gesture whose port, cable or part is no longer shown. */
  revalidate(): void {
    const { layout, viewModel } = this.#host.view.state;
    const { fixedPort, lifted, held } = this.#gesture.context();
    this.#ports = null;
    this.#places = null;
    const isPortGone = fixedPort !== null && !layout.ports.has(fixedPort);
    const isCableGone = lifted !== null && !viewModel.cables.some(({ id }) => id === lifted.cable);
    if (isPortGone || isCableGone || (held !== null && !this.#canMove(held))) this.input.cancel();
  }

  #handleOutput(output: GestureOutput): void {
    const { options, view, turnCartPage } = this.#host;
    const { part } = view.state.highlight;
    if (output.type === 'intent') options.onIntent(output.intent);
    else if (output.type === 'refused') options.onRejected?.(output.note);
    else if (output.control === 'pager') turnCartPage();
    else if (output.control === 'title') options.onIntent({ type: 'openCart' });
    else if (part !== undefined && this.#canMove({ part }))
      options.onIntent({ type: 'move', held: { part }, to: { kind: 'cart' } });
  }

  #hitTest(at: Point, reach: number): HitTestResult {
    const { camera, view, hud } = this.#host;
    const { x, y } = camera.toRoom(at);
    const reachMm = Math.max(2, reach / camera.view.zoom);
    const { layout, viewModel } = view.state;
    const isHoldingCable = this.#gesture.isHoldingCable();
    const canDragParts = hud.cart?.tray != null && !isHoldingCable;
    if (hud.office !== null && containsRect(hud.office.area, toCss(at))) return { kind: 'background' };
    const hit =
      (hud.cart && hitTestCart(hud.cart, toCss(at))) ??
      hitTest(layout, x, y, reachMm, canDragParts ? REACH_ON_PARTS : reachMm);
    // A loose plug hangs in front of the ports below it, but only a direct hit takes precedence over them.
    const plugReach = hit.kind === 'port' ? 0 : reachMm;
    const canBeLoosePlug = !isHoldingCable && ['background', 'device', 'port'].includes(hit.kind);
    return (
      (canBeLoosePlug ? hitTestLoosePlugs(layout, viewModel.looseCables ?? [], { x, y }, plugReach) : null) ??
      hit
    );
  }

  #canMove(movable: Movable): boolean {
    const { viewModel, layout } = this.#host.view.state;
    return 'part' in movable
      ? viewModel.cart?.acceptsParts === true && layout.parts.get(movable.part)?.isPresent === true
      : viewModel.cart?.items.some(({ id, isAvailable }) => id === movable.cartItem && isAvailable) === true;
  }

  #findMovable(hit: HitTestResult): Movable | undefined {
    // An adapter or a power supply has the same name as its port.
    const part = hit.kind === 'part' ? hit.part : hit.kind === 'port' ? hit.port : undefined;
    const movable =
      hit.kind === 'cartItem' ? { cartItem: hit.item } : part === undefined ? undefined : { part };
    return movable !== undefined && this.#canMove(movable) ? movable : undefined;
  }

  #findPlace(at: Point, reach: number): PlaceResult | undefined {
    const { camera, view, hud } = this.#host;
    const places = this.#getPlaces();
    return hud.cart !== null && hitTestCart(hud.cart, toCss(at)) !== null
      ? places.find(({ place }) => place.kind === 'cart')
      : findPlaceAt(view.state.layout, places, camera.toRoom(at), reach / camera.view.zoom);
  }

  #getPlaces(): readonly PlaceResult[] {
    const held = this.#gesture.getHeldPart();
    if (held === null) return [];
    if (this.#places?.held !== held)
      this.#places = { held, results: this.#host.options.getPlaces?.(held) ?? [] };
    return this.#places.results;
  }

  /** Shows the side on which an item fits, once when it is picked up. */
  #revealPlaces(): void {
    const held = this.#gesture.getHeldPart();
    if (held === null || held === this.#revealedFor) return;
    this.#revealedFor = held;
    const places = this.#getPlaces();
    const valid = places.filter(({ ok }) => ok);
    this.#host.revealPlaces((valid.length > 0 ? valid : places).map(({ place }) => place));
  }

  #findPlug(hit: HitTestResult): PluggedEnd | null {
    if (hit.kind !== 'port') return null;
    const { cables } = this.#host.view.state.viewModel;
    const cable = cables.find(({ from, to }) => from === hit.port || to === hit.port);
    if (cable === undefined) return null;
    return {
      cable: cable.id,
      cableKind: cable.cableKind,
      otherPort: cable.from === hit.port ? cable.to : cable.from,
    };
  }

  #findRefusal(hit: HitTestResult): string | null {
    const isAiming = hit.kind === 'port' && this.#gesture.isHoldingCable();
    const target = isAiming ? this.#getPortTargets().get(hit.port) : undefined;
    return target?.ok === false ? target.note : null;
  }

  #getPortTargets(): ReadonlyMap<PortId, CableTargetResult> {
    const { fixedPort, lifted, shelf } = this.#gesture.context();
    const key = `${fixedPort} ${lifted?.cable} ${shelf}`;
    if (this.#ports?.key !== key) {
      const { getLegalTargets } = this.#host.options;
      const list =
        fixedPort === null
          ? []
          : getLegalTargets(fixedPort, lifted?.cableKind ?? shelf, lifted?.cable ?? null);
      this.#ports = { key, targets: new Map(list.map((target) => [target.port, target])) };
    }
    return this.#ports.targets;
  }
}

function toCss({ x, y }: Point): Point {
  const ratio = getClampedPixelRatio();
  return { x: x / ratio, y: y / ratio };
}
