import {
  type DeviceId,
  findClickableArea,
  getBounds,
  getCenter,
  getEquipmentFrame,
  getNamePlateArea,
  getPlaceArea,
  type HitTestResult,
  inflateRect,
  intersectRects,
  layoutRoom,
  type OfficeView,
  type Place,
  type Point,
  type PortId,
  type RackHighlight,
  type RackSide,
  type RackViewModel,
  type RectMm,
  type RoomLayout,
  type SelectedCableKind,
} from '#rack/model';
import { CameraControls } from './camera-controls.ts';
import { getClampedPixelRatio } from './cpu-canvas.ts';
import { HudView } from './hud-view.ts';
import { getBadgedArea } from './paint-group-badges.ts';
import type { Landmark, RackScene, RackSceneOptions, SceneTarget } from './rack-scene.ts';
import type { RackTranslator } from './rack-text.ts';
import { RenderLoop } from './render-loop.ts';
import { RoomController } from './room-controller.ts';
import { RoomView } from './room-view.ts';
import { type PhaserGame, startPhaser } from './start-phaser.ts';
import { fillParent, watchContext } from './watch-canvas.ts';

/** The space around a device that shows where its cables lead, in mm. */
const DEVICE_MARGIN = 60;
const PORT_MARGIN = 60;
/** The zoom at which a part's labels are easy to read, in CSS pixels per mm. */
const PART_ZOOM = 1.15;
const FONT_TIMEOUT_MS = 1500;

/** Loads the fonts for the labels, with a timeout so that a missing font does not block the scene. */
export async function loadRackFonts(): Promise<void> {
  const fonts = ['500 10px "IBM Plex Mono"', '600 10px "IBM Plex Mono"', '600 13px "IBM Plex Sans"'];
  const loaded = Promise.allSettled(fonts.map((font) => document.fonts.load(font)));
  await Promise.race([loaded, new Promise((resolve) => setTimeout(resolve, FONT_TIMEOUT_MS))]);
}

/** Creates the scene inside `options.parent`. Rejects if Phaser cannot start. */
export async function createRackScene(options: RackSceneOptions): Promise<RackScene> {
  const [phaser] = await Promise.all([startPhaser(options.parent, options.letsPageScroll), loadRackFonts()]);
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
  readonly #hud: HudView;
  /** The sizes to which the cameras were last adapted. */
  #sizes = '';
  #office: OfficeView | null;
  /** The area that the camera showed for the selection, and when it started to move there. */
  #followed: { readonly area: RectMm; readonly at: number } | null = null;

  constructor(phaser: PhaserGame, options: RackSceneOptions) {
    const { game, room, hud } = phaser;
    const { signal } = this.#lifetime;
    const requestFrame = () => this.#loop.requestFrame();
    this.#phaser = phaser;
    this.#options = options;
    this.#office = options.office ?? null;
    this.#loop = new RenderLoop(game, () => this.#prepareFrame());
    this.#camera = new CameraControls(room, options.reducedMotion);
    this.#view = new RoomView(room, options.viewModel, options.text, requestFrame);
    this.#hud = new HudView(hud);
    const host = {
      options,
      camera: this.#camera,
      view: this.#view,
      hud: this.#hud,
      requestFrame,
      onDoubleClick: this.#toggleZoom.bind(this),
      revealPlaces: this.#revealPlaces.bind(this),
      turnCartPage: () => {
        this.#hud.turnPage();
        this.#layOut(false);
      },
    };
    this.#controller = new RoomController(room, host, signal);
    const onResize = (isHidden: boolean) => {
      this.#loop.setPaused(isHidden);
      this.#layOut(false);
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

  setOffice(office: OfficeView | null): void {
    if (JSON.stringify(office) === JSON.stringify(this.#office)) return;
    this.#office = office;
    this.#change(() => this.#layOut(!this.#options.reducedMotion()));
  }

  setText(text: RackTranslator): void {
    this.#view.restyle({ text });
    this.rebuild(this.#view.state.viewModel);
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

  followSelection({ devices, part }: RackHighlight): void {
    this.#change(() => {
      if (part !== undefined) this.#revealPlaces([{ kind: 'part', part }]);
      const area = this.#getPartArea(part) ?? this.#getDeviceArea(devices);
      if (area === null) {
        if (this.#followed !== null && this.#camera.isHeadingFor(this.#followed.area)) this.fit();
      } else if (!this.#camera.isShowing(inflateRect(area, -DEVICE_MARGIN), area)) {
        this.#followed = { area, at: performance.now() };
        this.#camera.show(area);
      }
    });
  }

  zoomToDevice(...devices: readonly DeviceId[]): void {
    const area = this.#getDeviceArea(devices);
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

  screenPositionOf(target: SceneTarget): Point | null {
    if (this.#lifetime.signal.aborted) return null;
    const at = this.#findOnCanvas(target);
    const { left, top } = this.#options.parent.getBoundingClientRect();
    return at === null ? null : { x: left + at.x, y: top + at.y };
  }

  listLandmarks(): readonly Landmark[] {
    if (this.#lifetime.signal.aborted) return [];
    const { layout, viewModel } = this.#view.state;
    const [ratio, zoom] = [getClampedPixelRatio(), this.zoom()];
    const { width, height } = this.#phaser.room.cameras.main;
    const view = { x: 0, y: 0, width: width / ratio, height: height / ratio };
    const inView = (kind: Landmark['kind'], name: string, box: RectMm | undefined): readonly Landmark[] => {
      if (box === undefined) return [];
      const { x, y } = this.#camera.toCanvas(box);
      const area = intersectRects(view, {
        x: x / ratio,
        y: y / ratio,
        width: box.width * zoom,
        height: box.height * zoom,
      });
      return area === null ? [] : [{ kind, name, area }];
    };
    const devices = viewModel.devices.flatMap((device) => [
      ...inView(device.hasConsole ? 'server' : 'device', device.name, layout.devices.get(device.id)),
      ...inView('plate', device.name, getNamePlateArea(layout, device)),
    ]);
    const panels = (['cart', 'office'] as const).flatMap((kind) => {
      const area = this.#hud[kind]?.area;
      return area === undefined ? [] : { kind, name: '', area };
    });
    return [...devices, ...panels];
  }

  zoom(): number {
    return this.#lifetime.signal.aborted ? 1 : this.#camera.view.zoom / getClampedPixelRatio();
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
      this.#layOut(isAnimated && !this.#options.reducedMotion());
    });
  }

  /** Divides the canvas between the cart, the office and the room's camera. */
  #layOut(isAnimated: boolean): void {
    const { layout, viewModel, text } = this.#view.state;
    const ratio = getClampedPixelRatio();
    const frame = getEquipmentFrame(viewModel, layout);
    const space = this.#hud.show(viewModel.cart, text, isAnimated);
    const room = this.#hud.showOffice(this.#office, space, frame, isAnimated);
    const [width, height] = [
      Math.max(1, Math.round(room.width * ratio)),
      Math.max(1, Math.round(room.height * ratio)),
    ];
    const sizes = JSON.stringify([frame, width, height, ratio]);
    if (sizes !== this.#sizes) this.#camera.resize(frame, { width, height }, ratio);
    this.#sizes = sizes;
  }

  #revealPlaces(places: readonly Place[]): void {
    const { layout, viewModel } = this.#view.state;
    const showsAny = (shown: RoomLayout) => places.some((place) => getPlaceArea(shown, place) !== undefined);
    const other = layout.side === 'rear' ? 'front' : 'rear';
    if (showsAny(layout) || !showsAny(layoutRoom(viewModel, other))) return;
    this.setView(other);
    this.#options.onSideChange?.(other);
  }

  #prepareFrame(): boolean {
    const { room, hud } = this.#phaser;
    const { feedback, lifted, input, isAnimating } = this.#controller;
    const camera = this.#camera.view;
    const ratio = getClampedPixelRatio();
    const { x, y } = input.position ?? { x: 0, y: 0 };
    this.#view.update(camera, this.#camera.bounds, lifted, feedback, this.#options.reducedMotion());
    this.#hud.update(feedback, { x: x / ratio, y: y / ratio });
    room.input.setDefaultCursor(feedback.cursor);
    return (
      isAnimating || !camera.isSettled || [room, hud].some(({ tweens }) => tweens.getTweens().length > 0)
    );
  }

  /** Zooms in on a device or back out, unless the first click has just moved the camera. */
  #toggleZoom(hit: HitTestResult, firstPressAt: number): void {
    const area = 'device' in hit ? this.#getDeviceArea([hit.device]) : null;
    if (this.#followed !== null && this.#followed.at >= firstPressAt) return;
    if (area === null || this.#camera.isHeadingFor(area)) this.#camera.showOverview();
    else this.#camera.show(area);
  }

  /** Returns the area around devices, including their group badges. */
  #getDeviceArea(devices: readonly DeviceId[]): RectMm | null {
    const { layout, viewModel } = this.#view.state;
    const areas = viewModel.devices.flatMap(({ id, groups }) => {
      const box = layout.devices.get(id);
      if (box === undefined || !devices.includes(id)) return [];
      return [inflateRect(box, DEVICE_MARGIN), groups.length === 0 ? box : getBadgedArea(box)];
    });
    return areas.length === 0 ? null : getBounds(areas);
  }

  /** Returns the area around a part's device or, if the view is too narrow for that, around the part. */
  #getPartArea(name: string | undefined): RectMm | null {
    const part = this.#view.state.layout.parts.get(name ?? '');
    const area = part === undefined ? null : this.#getDeviceArea([part.device]);
    if (part === undefined || area === null) return null;
    const width = Math.min(
      area.width,
      this.#phaser.room.cameras.main.width / getClampedPixelRatio() / PART_ZOOM,
    );
    const x = Math.max(area.x, Math.min(area.x + area.width - width, getCenter(part).x - width / 2));
    return { ...area, x, width };
  }

  /** Returns a position in CSS pixels. */
  #findOnCanvas(target: SceneTarget): Point | null {
    const { cart } = this.#hud;
    const centerOf = (area: RectMm | null | undefined) => (area == null ? null : getCenter(area));
    if (target.kind === 'cart') return centerOf(cart?.tray);
    if (target.kind === 'cartPager') return centerOf(cart?.pager);
    if (target.kind === 'cartItem') return centerOf(cart?.cells.find(({ item }) => item.id === target.item));
    const inRoom = findInRoom(this.#view.state.layout, target);
    if (inRoom === undefined) return null;
    const { x, y } = this.#camera.toCanvas(inRoom);
    return { x: x / getClampedPixelRatio(), y: y / getClampedPixelRatio() };
  }
}

function findInRoom(
  layout: RoomLayout,
  target: Exclude<SceneTarget, { kind: `cart${string}` }>,
): Point | undefined {
  if (target.kind === 'part') return layout.parts.get(target.part)?.handle;
  const area =
    target.kind === 'port' || target.kind === 'slot' || target.kind === 'unit'
      ? getPlaceArea(layout, target)
      : findClickableArea(layout, target.device, target.kind);
  return area && getCenter(area);
}
