import type { Design, World } from '#domain';
import { findSiteOfRack, rows } from '#domain/selectors';

/**
 * Moves the devices of another challenge's design into the free units of this workbench's first site, from the
 * top down and in their previous order. A device for which there is no room keeps its place.
 */
export function refitDesign(world: World, design: Design): Design {
  const { units = 0, devices: catalog = [] } = world.shelf ?? {};
  const placed: { rack: string; unit: number; heightUnits: number }[] = [...rows(world, 'device')];
  const [first = '', ...others] = [...new Set(placed.map(({ rack }) => rack))].toSorted();
  const racks = [
    first,
    ...others.filter((rack) => findSiteOfRack(world, rack) === findSiteOfRack(world, first)),
  ];
  const positions = racks.flatMap((rack) =>
    Array.from({ length: units }, (_, index) => ({ rack, unit: units - index })),
  );
  const devices = design.devices
    .toSorted((a, b) => Number(a.rack > b.rack) - Number(a.rack < b.rack) || b.unit - a.unit)
    .map((device) => {
      const heightUnits = catalog.find(({ model }) => model === device.model)?.heightUnits ?? 1;
      const position = positions.find(
        ({ rack, unit }) =>
          unit + heightUnits - 1 <= units &&
          placed.every(
            (one) =>
              one.rack !== rack || one.unit >= unit + heightUnits || unit >= one.unit + one.heightUnits,
          ),
      );
      if (position !== undefined) placed.push({ ...position, heightUnits });
      return { ...device, ...position };
    });
  return { ...design, devices };
}
