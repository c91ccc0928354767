import type {
  CableTargetResult,
  ClickableArea,
  DeviceId,
  Movable,
  OfficeView,
  Place,
  PlaceResult,
  Point,
  PortId,
  RackHighlight,
  RackIntent,
  RackSide,
  RackViewModel,
  RectMm,
  SelectedCableKind,
} from '#rack/model';
import type { RackTranslator } from './rack-text.ts';

/** Something whose position the scene can report. The place `cart` is the cart's tray. */
export type SceneTarget =
  | Place
  | { readonly kind: ClickableArea['action']; readonly device: DeviceId }
  | { readonly kind: 'cartItem'; readonly item: string }
  | { readonly kind: 'cartPager' };

/** Something in the room that an overlay on the page should not cover. */
export interface Landmark {
  readonly kind: 'server' | 'device' | 'plate' | 'cart' | 'office';
  /** The device's name. Empty for the cart and the office. */
  readonly name: string;
  /** The visible part, in CSS pixels from the corner of the canvas. */
  readonly area: RectMm;
}

export interface RackSceneOptions {
  /** The positioned element that the racks fill. Its size must not depend on its content. */
  readonly parent: HTMLElement;
  /** The initial view model. */
  readonly viewModel: RackViewModel;
  /** The initial office. */
  readonly office?: OfficeView | null;
  readonly text: RackTranslator;
  /** Returns whether motion is reduced. It is a function so that the setting can change at any time. */
  readonly reducedMotion: () => boolean;
  /** Leaves vertical swipes and the wheel to the page. Pinching and Ctrl+wheel still zoom. */
  readonly letsPageScroll?: boolean;
  readonly onIntent: (intent: RackIntent) => void;
  /** Called with the reason when a target rejects what was dropped on it, and no command results. */
  readonly onRejected?: (note: string) => void;
  /**
   * Returns the possible targets for a cable that has one end in `port`. If `lifted` is set, that cable is
   * treated as disconnected. Ports omitted from the result get no highlight or explanation.
   */
  readonly getLegalTargets: (
    port: PortId,
    cable: SelectedCableKind,
    lifted: string | null,
  ) => readonly CableTargetResult[];
  /** Returns the places that a part or an item on the cart fits, whether or not it can go there now. */
  readonly getPlaces?: (held: Movable) => readonly PlaceResult[];
  /** Called when the scene turns to the other side of the racks to show a part or its place. */
  readonly onSideChange?: (side: RackSide) => void;
  /**
   * Called with true if a lost WebGL context is not restored in time, and with false once it is restored. In
   * between, the application should show the wiring list.
   */
  readonly onUnavailable?: (isUnavailable: boolean) => void;
}

/** The interface through which the application controls the rack room. */
export interface RackScene {
  /** Displays a new view model, and animates what was added or removed. */
  update(viewModel: RackViewModel): void;
  /** Like `update`, but without animation, as after a jump in time. */
  rebuild(viewModel: RackViewModel): void;
  /** Shows the users' office beside the racks, if there is space for it. */
  setOffice(office: OfficeView | null): void;
  setText(text: RackTranslator): void;
  setView(side: RackSide): void;
  view(): RackSide;
  setCable(cable: SelectedCableKind): void;
  /** Outlines devices and cables without moving the camera. */
  setHighlight(highlight: RackHighlight): void;
  /**
   * Glides to the selected devices, unless they already fill the view, and turns to the side of a selected part.
   * An empty selection returns to the whole room, unless the user has moved the camera in the meantime.
   */
  followSelection(selection: RackHighlight): void;
  zoomToDevice(...devices: readonly DeviceId[]): void;
  zoomToPort(port: PortId): void;
  zoomBy(factor: number): void;
  fit(): void;
  /** Returns a target's position on the page, in CSS pixels, or null if it is on another side or cart page. */
  screenPositionOf(target: SceneTarget): Point | null;
  listLandmarks(): readonly Landmark[];
  /** Returns the number of CSS pixels per mm. */
  zoom(): number;
  /** Resolves when the room is fully rendered and the camera has stopped. */
  screenshotReady(): Promise<void>;
  /** Calls `listener` after each frame. Returns a function that unsubscribes. */
  onFrame(listener: () => void): () => void;
  framesDrawn(): number;
  destroy(): void;
}
