import type { ArtSide } from '../art-types.ts';
import type { RackSide } from '../view-model.ts';
import { anchorsOf } from './anchors.ts';
import { BLUE_STEEL, VIOLET_STEEL, WARM_GREY } from './metal.ts';
import { fcSwitchRear, hubRear, lanSwitchRear, networkFront } from './network.ts';
import { pciServerRear } from './pci-server.ts';
import { cableTray, ceilingLight, rackBase, rackTop, rackUnit } from './rack.ts';
import { serverFront, serverRear, smallServerFront, smallServerRear } from './servers.ts';
import {
  arrayFront,
  arrayRear,
  plainBox,
  powerStripFront,
  powerStripRear,
  upsFront,
  upsRear,
} from './storage-power.ts';
import { type Drawing, svgOf } from './svg.ts';

/** The functions that draw the front and rear of a device model. */
interface DrawnModel {
  readonly units: number;
  readonly front: () => Drawing;
  /** `slots` contains the port name of each slot's card, or an empty string for an empty slot. */
  readonly rear: (slots: readonly string[]) => Drawing;
}

/** Drawings keyed by the `model` value that level files use. */
const models: Readonly<Record<string, DrawnModel>> = {
  'server-2u': { units: 2, front: serverFront, rear: () => serverRear('fc') },
  'server-2u-scsi': { units: 2, front: serverFront, rear: () => serverRear('scsi') },
  'server-2u-pci': { units: 2, front: serverFront, rear: pciServerRear },
  'server-1u': { units: 1, front: smallServerFront, rear: smallServerRear },
  'lan-switch-16': { units: 1, front: () => networkFront(BLUE_STEEL), rear: lanSwitchRear },
  'hub-8': { units: 1, front: () => networkFront(WARM_GREY), rear: hubRear },
  'fc-switch-8': { units: 1, front: () => networkFront(VIOLET_STEEL), rear: () => fcSwitchRear() },
  'fc-hub-8': {
    units: 1,
    front: () => networkFront(WARM_GREY),
    rear: () => fcSwitchRear(WARM_GREY, '#474b46'),
  },
  'storage-array': { units: 3, front: arrayFront, rear: () => arrayRear('fc') },
  'storage-array-scsi': { units: 3, front: arrayFront, rear: () => arrayRear('scsi') },
  'storage-array-basic': { units: 3, front: arrayFront, rear: () => arrayRear('scsi') },
  'storage-array-iscsi': { units: 3, front: arrayFront, rear: () => arrayRear('iscsi') },
  'power-strip-8': { units: 1, front: powerStripFront, rear: powerStripRear },
  'ups-2u': { units: 2, front: upsFront, rear: upsRear },
  'plain-1u': { units: 1, front: () => plainBox(1), rear: () => plainBox(1) },
  'plain-2u': { units: 2, front: () => plainBox(2), rear: () => plainBox(2) },
  'plain-3u': { units: 3, front: () => plainBox(3), rear: () => plainBox(3) },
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
export type RoomDrawing = keyof typeof room;

export const roomDrawings = Object.keys(room) as readonly RoomDrawing[];

/** The names of all device models that have a drawing. */
export const drawnModels: readonly string[] = Object.keys(models);

const drawings = new Map<string, Drawing>();
const sides = new Map<string, ArtSide>();

/** Returns a model's height in rack units, or undefined if it has no drawing. */
export function drawnUnits(model: string): number | undefined {
  return models[model]?.units;
}

export function roomDrawing(name: RoomDrawing): Drawing {
  return once(drawings, name, room[name]);
}

/** Separates the model name and the cards' port names in a drawing key. */
const SLOT_MARK = '_';

/** Builds a drawing key from a model and the port name in each slot (an empty string for an empty slot). */
export function drawingKey(model: string, slots: readonly string[]): string {
  return slots.some((key) => key !== '') ? [model, ...slots].join(SLOT_MARK) : model;
}

/** Returns the drawing for one side of a model, or undefined if there is none. */
export function deviceDrawing(model: string, side: RackSide): Drawing | undefined {
  const [name = '', ...slots] = model.split(SLOT_MARK);
  const drawn = models[name];
  return drawn === undefined ? undefined : once(drawings, `${model}-${side}`, () => drawn[side](slots));
}

/** Returns the positions of a drawing's ports, LEDs, labels and buttons, in mm from its top-left corner. */
export function drawnSide(model: string, side: RackSide): ArtSide | undefined {
  const drawn = deviceDrawing(model, side);
  return drawn === undefined ? undefined : once(sides, `${model}-${side}`, () => anchorsOf(drawn));
}

/** Returns the rear view of a model as SVG markup, or undefined if the model has no drawing. */
export function devicePicture(model: string): string | undefined {
  const drawn = deviceDrawing(model, 'rear');
  return drawn === undefined ? undefined : svgOf(drawn);
}

function once<T>(kept: Map<string, T>, key: string, make: () => T): T {
  const known = kept.get(key);
  if (known !== undefined) return known;
  const made = make();
  kept.set(key, made);
  return made;
}
