import type { DrawingAnchors } from '../anchor-types.ts';
import type { RackSide } from '../view-model.ts';
import { extractAnchors } from './anchors.ts';
import { drawStorageArrayFront } from './array-front.ts';
import { BLUE_STEEL, TEAL_STEEL, VIOLET_STEEL, WARM_GRAY } from './metal.ts';
import {
  drawCoreSwitchRear,
  drawFcSwitchRear,
  drawHubRear,
  drawLanSwitchRear,
  drawLargeFcSwitchRear,
  drawNetworkDeviceFront,
} from './network.ts';
import { drawPciServerRear } from './pci-server.ts';
import { drawCableTray, drawCeilingLight, drawEmptyRackUnit, drawRackBase, drawRackTop } from './rack.ts';
import { drawServerFront, drawServerRear, drawSmallServerFront, drawSmallServerRear } from './servers.ts';
import {
  drawBuildingFeedRear,
  drawGenericDevice,
  drawInletUpsRear,
  drawPduRear,
  drawPowerStripFront,
  drawPowerStripRear,
  drawStorageArrayRear,
  drawUpsFront,
  drawUpsRear,
} from './storage-power.ts';
import { type SvgDrawing, serializeSvg } from './svg.ts';

/** The functions that draw the front and rear of a device model. */
interface ModelDrawings {
  readonly units: number;
  /** For a storage array, `counts` contains the numbers of physical drives and of other disks. */
  readonly front: (counts: readonly string[]) => SvgDrawing;
  /** `slots` contains the port name of each slot's card, or an empty string for an empty slot. */
  readonly rear: (slots: readonly string[]) => SvgDrawing;
}

/** Drawings keyed by the `model` value that level files use. */
const models: Readonly<Record<string, ModelDrawings>> = {
  'server-2u': { units: 2, front: drawServerFront, rear: () => drawServerRear('fc') },
  'server-2u-3nic': { units: 2, front: drawServerFront, rear: () => drawServerRear('fc', true) },
  'server-2u-scsi': { units: 2, front: drawServerFront, rear: () => drawServerRear('scsi') },
  'server-2u-pci': { units: 2, front: drawServerFront, rear: drawPciServerRear },
  'server-1u': { units: 1, front: drawSmallServerFront, rear: drawSmallServerRear },
  'lan-switch-16': {
    units: 1,
    front: () => drawNetworkDeviceFront(BLUE_STEEL),
    rear: () => drawLanSwitchRear(),
  },
  'hub-8': { units: 1, front: () => drawNetworkDeviceFront(WARM_GRAY), rear: drawHubRear },
  'fc-switch-8': {
    units: 1,
    front: () => drawNetworkDeviceFront(VIOLET_STEEL),
    rear: () => drawFcSwitchRear(),
  },
  'fc-hub-8': {
    units: 1,
    front: () => drawNetworkDeviceFront(WARM_GRAY),
    rear: () => drawFcSwitchRear(WARM_GRAY, '#474b46'),
  },
  'storage-array': { units: 3, front: drawStorageArrayFront, rear: () => drawStorageArrayRear('fc') },
  'storage-array-scsi': { units: 3, front: drawStorageArrayFront, rear: () => drawStorageArrayRear('scsi') },
  'storage-array-basic': { units: 3, front: drawStorageArrayFront, rear: () => drawStorageArrayRear('scsi') },
  'storage-array-iscsi': {
    units: 3,
    front: drawStorageArrayFront,
    rear: () => drawStorageArrayRear('iscsi'),
  },
  'power-strip-8': { units: 1, front: drawPowerStripFront, rear: drawPowerStripRear },
  'ups-2u': { units: 2, front: () => drawUpsFront(2), rear: drawUpsRear },
  'web-server-1u': { units: 1, front: drawSmallServerFront, rear: drawSmallServerRear },
  'controller-2u': { units: 2, front: drawServerFront, rear: () => drawServerRear('none') },
  'uplink-switch-16': {
    units: 1,
    front: () => drawNetworkDeviceFront(TEAL_STEEL),
    rear: () => drawLanSwitchRear(TEAL_STEEL),
  },
  'core-switch-24': {
    units: 1,
    front: () => drawNetworkDeviceFront(TEAL_STEEL, 2),
    rear: drawCoreSwitchRear,
  },
  'fc-switch-16': {
    units: 1,
    front: () => drawNetworkDeviceFront(VIOLET_STEEL, 2),
    rear: drawLargeFcSwitchRear,
  },
  'storage-array-mirror': { units: 3, front: drawStorageArrayFront, rear: () => drawStorageArrayRear('fc') },
  'building-feed': { units: 1, front: drawPowerStripFront, rear: drawBuildingFeedRear },
  'pdu-12': { units: 1, front: drawPowerStripFront, rear: drawPduRear },
  'ups-small': { units: 2, front: () => drawUpsFront(2), rear: () => drawInletUpsRear(2) },
  'ups-large': { units: 3, front: () => drawUpsFront(3), rear: () => drawInletUpsRear(3) },
  'plain-1u': { units: 1, front: () => drawGenericDevice(1), rear: () => drawGenericDevice(1) },
  'plain-2u': { units: 2, front: () => drawGenericDevice(2), rear: () => drawGenericDevice(2) },
  'plain-3u': { units: 3, front: () => drawGenericDevice(3), rear: () => drawGenericDevice(3) },
};

/** Drawings of the room's fixtures. */
const room = {
  'rack-top': drawRackTop,
  'rack-unit': drawEmptyRackUnit,
  'rack-base': drawRackBase,
  'ceiling-light': drawCeilingLight,
  'cable-tray': drawCableTray,
} as const satisfies Readonly<Record<string, () => SvgDrawing>>;

/** The name of a room fixture, such as a rack section or a ceiling light. */
export type RoomFixtureName = keyof typeof room;

export const ROOM_FIXTURE_NAMES = Object.keys(room) as readonly RoomFixtureName[];

/** The names of all device models that have a drawing. */
export const MODELS_WITH_DRAWINGS: readonly string[] = Object.keys(models);

const drawings = new Map<string, SvgDrawing>();
const sides = new Map<string, DrawingAnchors>();

/** Returns a model's height in rack units, or undefined if it has no drawing. */
export function getModelHeightUnits(model: string): number | undefined {
  return models[model]?.units;
}

export function getRoomFixtureDrawing(name: RoomFixtureName): SvgDrawing {
  return getOrCreate(drawings, name, room[name]);
}

/** Separates the model name and the cards' port names in a drawing key. */
const SLOT_SEPARATOR = '_';

/** Builds a drawing key from a model and the values that its drawing functions receive. */
export function buildDrawingKey(model: string, slots: readonly string[]): string {
  return slots.some((key) => key !== '') ? [model, ...slots].join(SLOT_SEPARATOR) : model;
}

/** Returns one side of a device drawing, or undefined if there is none. `model` can be a drawing key. */
export function getDeviceDrawing(model: string, side: RackSide): SvgDrawing | undefined {
  const [name = '', ...slots] = model.split(SLOT_SEPARATOR);
  const drawn = models[name];
  return drawn === undefined
    ? undefined
    : getOrCreate(drawings, `${model}-${side}`, () => drawn[side](slots));
}

/** Returns the positions of a drawing's ports, LEDs, labels and buttons, in mm from its top-left corner. */
export function getModelAnchors(model: string, side: RackSide): DrawingAnchors | undefined {
  const drawn = getDeviceDrawing(model, side);
  return drawn === undefined
    ? undefined
    : getOrCreate(sides, `${model}-${side}`, () => extractAnchors(drawn));
}

/** Returns the rear view of a model as SVG markup, or undefined if the model has no drawing. */
export function renderDeviceRearSvg(model: string): string | undefined {
  const drawn = getDeviceDrawing(model, 'rear');
  return drawn === undefined ? undefined : serializeSvg(drawn);
}

function getOrCreate<T>(cache: Map<string, T>, key: string, create: () => T): T {
  const cached = cache.get(key);
  if (cached !== undefined) return cached;
  const created = create();
  cache.set(key, created);
  return created;
}
