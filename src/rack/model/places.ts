import type { RectMm } from './anchor-types.ts';
import { DEVICE_WIDTH, UNIT_HEIGHT } from './device-anchors.ts';
import type { Point } from './geometry.ts';
import { containsRect, getBounds, getCenter, inflateRect, intersectRects } from './geometry.ts';
import { type RoomLayout, rackDimensions } from './layout.ts';
import type { Place, PlaceResult } from './view-model.ts';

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

/** Returns the areas of places. Overlapping rack positions are joined into one area for each free span. */
export function listPlaceAreas(layout: RoomLayout, places: readonly Place[]): readonly RectMm[] {
  const areas: RectMm[] = [];
  for (const place of places) {
    const [area, previous] = [getPlaceArea(layout, place), areas.at(-1)];
    if (area === undefined) continue;
    const joins =
      place.kind === 'unit' &&
      previous !== undefined &&
      intersectRects(previous, inflateRect(area, 1)) !== null;
    if (joins) areas[areas.length - 1] = getBounds([previous, area]);
    else areas.push(area);
  }
  return areas;
}
