import type { DeviceId, PortId } from '#domain';
import type { RectMm } from './anchor-types.ts';
import type { Point } from './cable-routes.ts';
import { DEVICE_WIDTH, UNIT_HEIGHT } from './device-anchors.ts';
import { containsRect, getCenter, inflateRect } from './geometry.ts';
import { type RoomLayout, rackDimensions } from './layout.ts';

/** Something that can be picked up: an installed part, by name, or an item on the spares cart, by ID. */
export type Movable = { readonly part: string } | { readonly cartItem: string };

/** A place to which something can be moved. A rack position's `unit` is the lowest one that it covers. */
export type Place =
  | { readonly kind: 'cart' }
  | { readonly kind: 'part'; readonly part: string }
  | { readonly kind: 'port'; readonly port: PortId }
  | { readonly kind: 'slot'; readonly device: DeviceId; readonly slot: number }
  | { readonly kind: 'unit'; readonly rack: string; readonly unit: number; readonly heightUnits: number };

/** The engine's verdict on moving something to a place. */
export interface PlaceResult {
  readonly place: Place;
  readonly ok: boolean;
  /** The localized action, such as "Install in bay 3". */
  readonly title: string;
  /** A localized rejection reason, warning or duration. Empty if there is none. */
  readonly note: string;
}

/** Returns a place's area in the room, or undefined if it is not on the visible side. */
export function getPlaceArea(layout: RoomLayout, place: Place): RectMm | undefined {
  switch (place.kind) {
    case 'cart':
      return undefined;
    case 'part':
      return layout.parts.get(place.part);
    case 'port':
      return layout.ports.get(place.port);
    case 'slot':
      return layout.cardSlots.get(`${place.device}/${place.slot}`);
    case 'unit': {
      const rack = layout.racks.find(({ id }) => id === place.rack);
      if (rack === undefined) return undefined;
      const y = rack.unitsBottom - (place.unit - 1 + place.heightUnits) * UNIT_HEIGHT;
      return {
        x: rack.x + rackDimensions.deviceX,
        y,
        width: DEVICE_WIDTH,
        height: place.heightUnits * UNIT_HEIGHT,
      };
    }
  }
}

/**
 * Returns the nearest place within `reach` of a point. Rack positions overlap, so a valid one takes precedence
 * if it contains the point.
 */
export function findPlaceAt(
  layout: RoomLayout,
  results: readonly PlaceResult[],
  point: Point,
  reach: number,
): PlaceResult | undefined {
  const near = results.flatMap((result) => {
    const area = getPlaceArea(layout, result.place);
    if (area === undefined || !containsRect(inflateRect(area, reach), point)) return [];
    const { x, y } = getCenter(area);
    const rank = containsRect(area, point) ? Number(!result.ok) : 2;
    return [{ result, rank, distance: Math.hypot(x - point.x, y - point.y) }];
  });
  return near.toSorted((a, b) => a.rank - b.rank || a.distance - b.distance)[0]?.result;
}
