import type { ResourceView } from '#cluster-view';
import type { ResourceId } from '#domain';
import type { WallRect } from '#rack/model';

const CHIP = { height: 28, minWidth: 66, maxWidth: 140, gap: 5 };

/**
 * Groups resources into layers from the top down. Each resource is placed directly below its lowest
 * dependent, which keeps the arrows short.
 */
function assignLayers(resources: readonly ResourceView[]): readonly (readonly ResourceView[])[] {
  const byId = new Map(resources.map((resource) => [resource.id, resource]));
  const heights = new Map<ResourceId, number>();
  const heightOf = (id: ResourceId): number => {
    const height = heights.get(id) ?? Math.max(-1, ...(byId.get(id)?.dependsOn ?? []).map(heightOf)) + 1;
    heights.set(id, height);
    return height;
  };
  const levels = new Map<ResourceId, number>();
  for (const { id, dependsOn } of resources.toSorted((a, b) => heightOf(b.id) - heightOf(a.id))) {
    const level = levels.get(id) ?? heightOf(id);
    levels.set(id, level);
    for (const below of dependsOn) levels.set(below, Math.min(levels.get(below) ?? level, level - 1));
  }
  const top = Math.max(-1, ...levels.values());
  return Array.from({ length: top + 1 }, (_, index) =>
    resources.filter(({ id }) => levels.get(id) === top - index),
  );
}

/** Lays out a dependency tree from the bottom up, which is the order in which its resources start. */
export function layoutTree(
  resources: readonly ResourceView[],
  area: Omit<WallRect, 'height'>,
  layerGap: number,
) {
  const perRow = Math.max(1, Math.floor((area.width + CHIP.gap) / (CHIP.minWidth + CHIP.gap)));
  const layers = assignLayers(resources);
  const chips = new Map<ResourceId, WallRect>();
  let y = area.y;
  for (const layer of layers) {
    const columns = Math.ceil(layer.length / Math.ceil(layer.length / perRow));
    const width = Math.min(CHIP.maxWidth, Math.floor((area.width + CHIP.gap) / columns - CHIP.gap));
    for (let first = 0; first < layer.length; first += columns) {
      const row = layer.slice(first, first + columns);
      const left = area.x + Math.floor((area.width + CHIP.gap - row.length * (width + CHIP.gap)) / 2);
      row.forEach(({ id }, index) => {
        chips.set(id, { x: left + index * (width + CHIP.gap), y, width, height: CHIP.height });
      });
      y += CHIP.height + (first + columns < layer.length ? CHIP.gap : layerGap);
    }
  }
  alignSingleChips(layers, chips, area);
  return { chips, height: Math.max(0, y - area.y - layerGap) };
}

/** Moves a resource that is alone in its layer into line with its only neighbor. */
function alignSingleChips(
  layers: readonly (readonly ResourceView[])[],
  chips: Map<ResourceId, WallRect>,
  area: Omit<WallRect, 'height'>,
): void {
  const all = layers.flat();
  for (const [only, other] of layers) {
    if (only === undefined || other !== undefined) continue;
    const neighbors = [
      ...only.dependsOn,
      ...all.filter(({ dependsOn }) => dependsOn.includes(only.id)).map(({ id }) => id),
    ];
    const [chip, neighbor] = [
      chips.get(only.id),
      neighbors.length === 1 ? chips.get(neighbors[0] ?? only.id) : undefined,
    ];
    if (chip === undefined || neighbor === undefined) continue;
    const centered = neighbor.x + Math.round((neighbor.width - chip.width) / 2);
    chips.set(only.id, {
      ...chip,
      x: Math.max(area.x, Math.min(centered, area.x + area.width - chip.width)),
    });
  }
}
