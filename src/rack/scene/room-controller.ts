import type { Scene } from 'phaser';
import {
  type CableTargetResult,
  createGestureTracker,
  type GestureTracker,
  type HitTestResult,
  hitTest,
  type PluggedEnd,
  type Point,
  type PortId,
  type SelectedCableKind,
} from '#rack/model';
import type { CameraControls } from './camera-controls.ts';
import {
  type Feedback,
  getCableFeedback,
  getHoverFeedback,
  getPowerHoldFeedback,
  NO_FEEDBACK,
} from './gesture-feedback.ts';
import type { RackSceneOptions } from './rack-scene.ts';
import { type InputHost, RoomInput } from './room-input.ts';
import type { Lifted, RoomView } from './room-view.ts';

export interface ControllerHost {
  readonly options: RackSceneOptions;
  readonly camera: CameraControls;
  readonly view: RoomView;
  readonly onDoubleClick: InputHost['onDoubleClick'];
  readonly requestFrame: () => void;
}

/** Connects the gesture machine to the room: what is under the pointer, and where the held object can go. */
export class RoomController {
  readonly input: RoomInput;
  readonly #host: ControllerHost;
  readonly #gesture: GestureTracker;
  #ports: { readonly key: string; readonly targets: ReadonlyMap<PortId, CableTargetResult> } | null = null;

  constructor(scene: Scene, host: ControllerHost, signal: AbortSignal) {
    const { options, camera, requestFrame, onDoubleClick } = host;
    this.#host = host;
    this.#gesture = createGestureTracker('auto', (output) =>
      output.type === 'intent' ? options.onIntent(output.intent) : options.onRejected?.(output.note),
    );
    signal.addEventListener('abort', () => this.#gesture.stop());
    this.input = new RoomInput(
      scene,
      {
        gesture: this.#gesture,
        camera,
        hitTest: (at, reach) => this.#hitTest(at, reach),
        findPlug: (hit) => this.#findPlug(hit),
        findRefusal: (hit) => this.#findRefusal(hit),
        onDoubleClick,
        onChange: requestFrame,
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
    return this.#gesture.isHoldingCable()
      ? { cable: lifted?.cable ?? null, port: fixedPort }
      : { cable: null, port: null };
  }

  get feedback(): Feedback {
    const { camera, view, options } = this.#host;
    const { position, pressedAt } = this.input;
    const context = this.#gesture.context();
    if (position === null) return NO_FEEDBACK;
    if (this.#gesture.isHoldingCable())
      return getCableFeedback(context, this.#getPortTargets(), camera.toRoom(position), view.state);
    if (this.#gesture.isPanning()) return { ...NO_FEEDBACK, cursor: 'grabbing' };
    return this.#gesture.isHoldingPower()
      ? getPowerHoldFeedback(
          context.pressed,
          performance.now() - pressedAt,
          options.reducedMotion(),
          view.state,
        )
      : getHoverFeedback(this.input.hover, view.state);
  }

  selectCable(cable: SelectedCableKind): void {
    this.#gesture.send({ type: 'SHELF', cable });
  }

  /** Call this after the room has changed. It cancels a gesture whose port or cable is no longer shown. */
  revalidate(): void {
    const { layout, viewModel } = this.#host.view.state;
    const { fixedPort, lifted } = this.#gesture.context();
    this.#ports = null;
    const isPortGone = fixedPort !== null && !layout.ports.has(fixedPort);
    const isCableGone = lifted !== null && !viewModel.cables.some(({ id }) => id === lifted.cable);
    if (isPortGone || isCableGone) this.input.cancel();
  }

  #hitTest(at: Point, reach: number): HitTestResult {
    const { camera, view } = this.#host;
    const { x, y } = camera.toRoom(at);
    return hitTest(view.state.layout, x, y, Math.max(2, reach / camera.view.zoom));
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
