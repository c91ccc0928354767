export type { CableId, CableKind, DeviceId, PartKind, PortId } from '#domain';
export type { RectMm } from './anchor-types.ts';
export { buildRackViewModel } from './build-view-model.ts';
export {
  type CableRoute,
  cableThickness,
  createHangingCurve,
  routeCables,
  splitRoute,
} from './cable-routes.ts';
export { type CartLayout, hitTestCart, layoutCart } from './cart-layout.ts';
export {
  type DrawableDevice,
  getDeviceAnchors,
  getDeviceDrawingKey,
  getPortAnchors,
  UNIT_HEIGHT,
} from './device-anchors.ts';
export {
  getDeviceDrawing,
  getRoomFixtureDrawing,
  ROOM_FIXTURE_NAMES,
  type RoomFixtureName,
  renderDeviceRearSvg,
} from './drawings/drawings.ts';
export { extractPart, withoutParts } from './drawings/removable.ts';
export type { Shape, SvgAttributes, SvgDrawing } from './drawings/svg.ts';
export { getEquipmentFrame } from './equipment-frame.ts';
export {
  containsRect,
  getBounds,
  getCenter,
  inflateRect,
  intersectRects,
  type Point,
  type Size,
} from './geometry.ts';
export type { GestureContext, GestureEvent, PluggedEnd } from './gesture-machine.ts';
export { getPowerHoldProgress, POWER_BUTTON_HOLD_MS } from './gesture-machine.ts';
export type { GestureOutput } from './gesture-output.ts';
export { createGestureTracker, type GestureTracker } from './gesture-tracker.ts';
export {
  type ClickableArea,
  findClickableArea,
  getNamePlateArea,
  type HitTestResult,
  hitTest,
  layoutRoom,
  type PlacedPort,
  type PlacedRack,
  type RoomLayout,
  rackDimensions,
} from './layout.ts';
export { BLINK_STEP_MS, isBlinking, isLitAtBlinkStep, type Led, listActiveLeds } from './leds.ts';
export { hitTestLoosePlugs, LOOSE_PATH, LOOSE_PLUG } from './loose-cables.ts';
export {
  type DeskState,
  layoutOffice,
  OFFICE_DESKS,
  type OfficeLayout,
  type OfficeView,
  sampleDesks,
} from './office-layout.ts';
export { findPlaceAt, getPlaceArea, listPlaceAreas } from './places.ts';
export type {
  BayGroup,
  CableTargetResult,
  CableView,
  CartItem,
  CartView,
  ClusterAnnotation,
  DeviceDisplayStatus,
  DeviceView,
  DiskView,
  LedState,
  LooseCable,
  Movable,
  PartLedState,
  Place,
  PlaceResult,
  PortLedState,
  PortView,
  PowerDisplay,
  RackHighlight,
  RackIntent,
  RackSide,
  RackViewModel,
  SelectedCableKind,
  SingleRackView,
  WallTone,
} from './view-model.ts';
export {
  pointAlongPath,
  type WallBox,
  type WallColor,
  type WallDrawing,
  type WallFigure,
  type WallPhrase,
  type WallRect,
  type WallText,
  type WallWire,
} from './wall-drawing.ts';
