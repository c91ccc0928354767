import {
  type CableRoute,
  type DeviceId,
  type DeviceView,
  type RackHighlight,
  type RectMm,
  type RoomLayout,
  routeCables,
  type Size,
  type Viewport,
} from '#rack/model';
import type { BackdropInput } from './paint-backdrop.ts';
import { paintCable, paintCableGlow, paintPlug } from './paint-cable.ts';
import { paintDeviceLabels, paintDeviceOverlay } from './paint-device.ts';
import { paintGroupBadges } from './paint-group-badges.ts';

type Context = CanvasRenderingContext2D;

export interface RoomPaintInput extends BackdropInput {
  /** The device to outline, if any. */
  readonly focused: DeviceId | null;
  readonly highlight: RackHighlight;
}

/** Paints the static content above the backdrop: device states, cables, labels and the focus outline. */
export function paintRoomForeground(
  context: Context,
  size: Size,
  input: RoomPaintInput,
  view: Viewport,
): void {
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.clearRect(0, 0, size.width, size.height);
  context.setTransform(view.zoom, 0, 0, view.zoom, view.x, view.y);
  const [top, bottom] = [-view.y / view.zoom, (size.height - view.y) / view.zoom];
  const { devices } = input.viewModel;
  const { side } = input.layout;
  const visible = devices.flatMap((device): [DeviceView, RectMm][] => {
    const box = input.layout.devices.get(device.id);
    return box === undefined || box.y > bottom || box.y + box.height < top ? [] : [[device, box]];
  });
  for (const [device, box] of visible) paintDeviceOverlay(context, device, box, side);
  if (side === 'rear') paintCables(context, input);
  for (const [device, box] of visible) paintDeviceLabels(context, device, box, side, view.zoom, input.text);
  for (const [device, box] of visible) paintGroupBadges(context, device, box, side, view.zoom);
  for (const [{ id }, box] of visible)
    if (id === input.focused || input.highlight.devices.includes(id)) paintFocus(context, box);
}

function paintFocus(context: Context, box: RectMm): void {
  for (const [width, alpha] of [
    [12, 0.14],
    [7, 0.22],
    [2.6, 1],
  ] as const) {
    context.globalAlpha = alpha;
    context.strokeStyle = '#3fb6ff';
    context.lineWidth = width;
    context.beginPath();
    context.roundRect(box.x - 3, box.y - 3, box.width + 6, box.height + 6, 4);
    context.stroke();
  }
  context.globalAlpha = 1;
}

const lastRoutes = new WeakMap<
  RoomLayout,
  { readonly cabling: string; readonly routes: readonly CableRoute[] }
>();

/** Reuses the routes until the cabling changes. Most repaints are for a node's state or groups. */
function getRoutes({ viewModel, layout }: RoomPaintInput): readonly CableRoute[] {
  const cabling = JSON.stringify(viewModel.cables);
  const last = lastRoutes.get(layout);
  if (last?.cabling === cabling) return last.routes;
  const routes = routeCables(viewModel, layout);
  lastRoutes.set(layout, { cabling, routes });
  return routes;
}

function paintCables(context: Context, input: RoomPaintInput): void {
  const { layout, viewModel } = input;
  const routes = getRoutes(input);
  const highlighted = routes.filter(({ cable }) => input.highlight.cables.includes(cable));
  for (const route of routes) if (!highlighted.includes(route)) paintCable(context, route);
  for (const route of highlighted) paintCableGlow(context, route);
  for (const route of highlighted) paintCable(context, route);
  for (const cable of viewModel.cables) {
    for (const end of [cable.from, cable.to]) {
      const port = layout.ports.get(end);
      if (port !== undefined) paintPlug(context, port, cable.cableKind);
    }
  }
}
