import type { DrawingAnchors } from '../anchor-types.ts';
import type { RackSide } from '../view-model.ts';
import { extractAnchors } from './anchors.ts';
import { BLUE_STEEL, VIOLET_STEEL, WARM_GRAY } from './metal.ts';
import { fcSwitchRear, hubRear, lanSwitchRear, networkDeviceFront } from './network.ts';
import { pciServerRear } from './pci-server.ts';
import { cableTray, ceilingLight, rackBase, rackTop, rackUnit } from './rack.ts';
import { serverFront, serverRear, smallServerFront, smallServerRear } from './servers.ts';
import {
  genericDeviceDrawing,
  powerStripFront,
  powerStripRear,
  storageArrayFront,
  storageArrayRear,
  upsFront,
  upsRear,
} from './storage-power.ts';
import { type Drawing, serializeSvg } from './svg.ts';

/** The functions that draw the front and rear of a device model. */
interface ModelDrawings {
  readonly units: number;
  readonly front: () => Drawing;
  /** `slots` contains the port name of each slot's card, or an empty string for an empty slot. */
  readonly rear: (slots: readonly string[]) => Drawing;
}

/** Drawings keyed by the `model` value that level files use. */
const models: Readonly<Record<string, ModelDrawings>> = {
  'server-2u': { units: 2, front: serverFront, rear: () => serverRear('fc') },
  'server-2u-scsi': { units: 2, front: serverFront, rear: () => serverRear('scsi') },
  'server-2u-pci': { units: 2, front: serverFront, rear: pciServerRear },
  'server-1u': { units: 1, front: smallServerFront, rear: smallServerRear },
  'lan-switch-16': { units: 1, front: () => networkDeviceFront(BLUE_STEEL), rear: lanSwitchRear },
  'hub-8': { units: 1, front: () => networkDeviceFront(WARM_GRAY), rear: hubRear },
  'fc-switch-8': { units: 1, front: () => networkDeviceFront(VIOLET_STEEL), rear: () => fcSwitchRear() },
  'fc-hub-8': {
    units: 1,
    front: () => networkDeviceFront(WARM_GRAY),
    rear: () => fcSwitchRear(WARM_GRAY, '#474b46'),
  },
  'storage-array': { units: 3, front: storageArrayFront, rear: () => storageArrayRear('fc') },
  'storage-array-scsi': { units: 3, front: storageArrayFront, rear: () => storageArrayRear('scsi') },
  'storage-array-basic': { units: 3, front: storageArrayFront, rear: () => storageArrayRear('scsi') },
  'storage-array-iscsi': { units: 3, front: storageArrayFront, rear: () => storageArrayRear('iscsi') },
  'power-strip-8': { units: 1, front: powerStripFront, rear: powerStripRear },
  'ups-2u': { units: 2, front: upsFront, rear: upsRear },
  'plain-1u': { units: 1, front: () => genericDeviceDrawing(1), rear: () => genericDeviceDrawing(1) },
  'plain-2u': { units: 2, front: () => genericDeviceDrawing(2), rear: () => genericDeviceDrawing(2) },
  'plain-3u': { units: 3, front: () => genericDeviceDrawing(3), rear: () => genericDeviceDrawing(3) },
};

/** Drawings of the room's fixtures. */
const room = {
  'rack-top': rackTop,
  'rack-unit': rackUnit,
  'rack-base': rackBase,
  'ceiling-light': ceilingLight,
  'cable-tray': cableTray,
} as const satisfies Readonly<Record<string, () => Drawing>>;

/** The name of a room fixture, such as a rack section or a ceiling light. */
export type RoomDrawingName = keyof typeof room;

export const ROOM_DRAWING_NAMES = Object.keys(room) as readonly RoomDrawingName[];

/** The names of all device models that have a drawing. */
export const MODELS_WITH_DRAWINGS: readonly string[] = Object.keys(models);

const drawings = new Map<string, Drawing>();
const sides = new Map<string, DrawingAnchors>();

/** Returns a model's height in rack units, or undefined if it has no drawing. */
export function getModelHeightUnits(model: string): number | undefined {
  return models[model]?.units;
}

export function getRoomDrawing(name: RoomDrawingName): Drawing {
  return getOrCreate(drawings, name, room[name]);
}

/** Separates the model name and the cards' port names in a drawing key. */
const SLOT_SEPARATOR = '_';

/** Builds a drawing key from a model and the port name in each slot (an empty string for an empty slot). */
export function buildDrawingKey(model: string, slots: readonly string[]): string {
  return slots.some((key) => key !== '') ? [model, ...slots].join(SLOT_SEPARATOR) : model;
}

/** Returns the drawing for one side of a model, or undefined if there is none. */
export function getDeviceDrawing(model: string, side: RackSide): Drawing | undefined {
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
export function renderDeviceSvg(model: string): string | undefined {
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
