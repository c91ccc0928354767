import {
  type CableRoute,
  type DeviceView,
  getDeviceDrawingKey,
  inflateRect,
  type RackHighlight,
  type RackViewModel,
  type RectMm,
  type RoomLayout,
} from '#rack/model';
import { getCableSprites } from './cable-sprites.ts';
import { DEPTH } from './depths.ts';
import { getOutlineSprite } from './outline-sprite.ts';
import { paintRack, paintWalls } from './paint-backdrop.ts';
import { paintChassis, paintDeviceLabels } from './paint-device.ts';
import { getBadgedArea, paintGroupBadges } from './paint-group-badges.ts';
import type { RackTranslator } from './rack-text.ts';
import type { Sprite } from './sprite-layer.ts';

/** Everything that determines the room's appearance, apart from the pointer. */
export interface RoomState {
  readonly viewModel: RackViewModel;
  readonly layout: RoomLayout;
  readonly routes: readonly CableRoute[];
  readonly highlight: RackHighlight;
  readonly text: RackTranslator;
}

/** Lists the walls, racks, devices and connected cables. `bounds` is the area that the walls must fill. */
export function listRoomSprites(state: RoomState, bounds: RectMm): readonly Sprite[] {
  const { viewModel, layout, highlight } = state;
  const part = layout.parts.get(highlight.part ?? '');
  return [
    getWallSprite(layout, inflateRect(bounds, 8), viewModel.isDark === true),
    ...listRackSprites(state),
    ...viewModel.devices.flatMap((device) => listDeviceSprites(device, state)),
    ...state.routes.flatMap((route) => getCableSprites(route, highlight.cables)),
    ...[...layout.devices].flatMap(([id, box]) =>
      highlight.devices.includes(id) && part === undefined ? [getOutlineSprite(id, box, 'legal', 2.6)] : [],
    ),
    ...(part === undefined ? [] : [getOutlineSprite('part', part, 'legal', 2)]),
  ];
}

function getWallSprite(layout: RoomLayout, bounds: RectMm, isDark: boolean): Sprite {
  const key = JSON.stringify([bounds, layout.racks, isDark]);
  const paint = (context: CanvasRenderingContext2D, zoom: number) =>
    paintWalls(context, layout, bounds, zoom, isDark);
  return { id: 'wall', x: 0, y: 0, depth: DEPTH.wall, art: { key, bounds, paint } };
}

function listRackSprites({ layout, text }: RoomState): readonly Sprite[] {
  return layout.racks.map((rack) => {
    const title = text('rack.title', { rack: rack.id, side: text(`side.${layout.side}`) });
    const key = JSON.stringify([rack, title]);
    const paint = (context: CanvasRenderingContext2D, zoom: number) => paintRack(context, rack, title, zoom);
    return { id: `rack ${rack.id}`, x: 0, y: 0, depth: DEPTH.rack, art: { key, bounds: rack, paint } };
  });
}

function listDeviceSprites(device: DeviceView, { layout, text }: RoomState): readonly Sprite[] {
  const placed = layout.devices.get(device.id);
  if (placed === undefined) return [];
  const { side } = layout;
  const { x, y, width, height } = placed;
  const box = { x: 0, y: 0, width, height };
  const { ports, led, groups, parts, ...labeled } = device;
  const drawing = [getDeviceDrawingKey(device), side, device.powered, device.systemDisk];
  const chassis: Sprite['art'] = {
    key: JSON.stringify([drawing, ports.map(({ key, isRemoved }) => [key, isRemoved]), parts.length]),
    bounds: { ...box, height: height + 2.5 },
    paint: (context) => paintChassis(context, device, box, side),
  };
  const labels: Sprite['art'] = {
    // The side's name changes with the language.
    key: JSON.stringify([labeled, led === 'fault', ports.map(({ label }) => label), text(`side.${side}`)]),
    bounds: box,
    paint: (context, zoom) => paintDeviceLabels(context, device, box, side, zoom, text),
  };
  const badges: Sprite['art'] = {
    key: JSON.stringify([groups, height]),
    bounds: getBadgedArea(box),
    paint: (context, zoom) => paintGroupBadges(context, groups, box, zoom),
  };
  return [
    { id: device.id, x, y, depth: DEPTH.device, art: chassis },
    { id: `labels ${device.id}`, x, y, depth: DEPTH.label, art: labels },
    ...(groups.length === 0 ? [] : [{ id: `groups ${device.id}`, x, y, depth: DEPTH.label, art: badges }]),
  ];
}
