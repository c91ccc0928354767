import { z } from 'zod';
import type { PortId, World } from '#domain';
import { findResourceByName, isDiskVisible, rows } from '#domain/selectors';
import { defineExpectation, defineStep } from '../definitions.ts';
import { nameSchema, namesSchema, scenarioSizeToMb, sizeSchema } from '../fields.ts';
import { FIRST_RACK_NAME } from '../lab-racks.ts';
import { FC_SWITCH_NAMES, getNodeFibreCableEnds, STORAGE_ARRAY_NAME } from '../lab-setup.ts';
import { MIRROR_ARRAY_NAME, MIRROR_SWITCH_PORT } from '../lab-sites.ts';
import { haveSameNames } from '../states.ts';

/** The name that scenarios use for the storage array. */
const ARRAY_ALIAS = 'array';

/** Returns the number of a Physical Disk resource's disk, or 0 if there is none. */
function getDiskNumber(world: World, resource: string): number {
  const id = findResourceByName(world, resource)?.parameters.disk;
  return id === undefined ? 0 : (world.entities.disk[id]?.number ?? 0);
}

/** A LUN, identified by its disk number or by the name of its Physical Disk resource. */
const lun = z.union([z.number().int().min(1), nameSchema]);

/** The steps for the rack, its parts and the shared storage hardware. */
export const hardwareSteps = {
  /** Installs a device from the parts shelf, by default above the topmost device in the rack. */
  place: defineStep(
    z.strictObject({ model: nameSchema, name: nameSchema, unit: z.number().int().optional() }),
    ({ model, name, unit }, { world }) => {
      const placed = rows(world, 'device').filter(({ rack }) => rack === FIRST_RACK_NAME);
      const tops = placed.map((device) => device.unit + device.heightUnits);
      return [{ type: 'placeDevice', model, name, rack: FIRST_RACK_NAME, unit: unit ?? Math.max(...tops) }];
    },
  ),
  /** Removes a device or an expansion card. */
  takeOut: defineStep(
    z.union([nameSchema, z.strictObject({ device: nameSchema, slot: z.number().int() })]),
    (part) => [
      typeof part === 'string' ? { type: 'removeDevice', device: part } : { type: 'removeCard', ...part },
    ],
  ),
  /** Installs an expansion card. */
  fit: defineStep(
    z.strictObject({ device: nameSchema, slot: z.number().int(), card: nameSchema }),
    (card) => [{ type: 'fitCard', ...card }],
  ),
  /**
   * Sets identical zones on both Fibre Channel switches, as in `{name: [A, array]}`. To remove all zones,
   * specify `{}` (T-17).
   */
  zones: defineStep(z.record(nameSchema, namesSchema), (zones, { plan }) =>
    FC_SWITCH_NAMES.map((device, index) => ({
      type: 'setZones',
      device,
      zones: Object.entries(zones).map(([name, members]) => ({
        name,
        ports: members.flatMap((member) => {
          if (member === MIRROR_ARRAY_NAME) return [MIRROR_SWITCH_PORT];
          const socket =
            member === ARRAY_ALIAS ? `${device}/1` : getNodeFibreCableEnds(plan.nodes, member)[index]?.[1];
          return socket === undefined ? [] : [socket.slice(socket.indexOf('/') + 1)];
        }),
      })),
    })),
  ),
  /** Sets the LUN mask of a resource's disk. If `nodes` is omitted, all computers can see it (T-17). */
  mask: defineStep(
    z.strictObject({ disk: nameSchema, nodes: namesSchema.optional() }),
    ({ disk, nodes = null }, { world }) => [{ type: 'setLunMask', disk: getDiskNumber(world, disk), nodes }],
  ),
  /** Sets the SCSI ID and termination `of` a computer or the `array`, which must be turned off (T-15). */
  scsi: defineStep(
    z.strictObject({ of: nameSchema, id: z.number().int().optional(), terminated: z.boolean().optional() }),
    ({ of, id, terminated }) => {
      const port: PortId = of === ARRAY_ALIAS ? `${STORAGE_ARRAY_NAME}/a0` : `${of}/scsi1`;
      return [
        ...(id === undefined ? [] : [{ type: 'setScsiId', port, id } as const]),
        ...(terminated === undefined ? [] : [{ type: 'setTermination', port, terminated } as const]),
      ];
    },
  ),
  /**
   * Expands a LUN (H-20), replaces it with an empty one, or mirrors the array to MIRROR. `disk` is a disk
   * number or the name of a Physical Disk resource.
   */
  array: defineStep(
    z.discriminatedUnion('do', [
      z.strictObject({ do: z.literal('grow'), disk: lun, by: sizeSchema }),
      z.strictObject({ do: z.literal('replace'), disk: lun }),
      z.strictObject({ do: z.literal('mirror') }),
    ]),
    (step, { world }) => {
      if (step.do === 'mirror')
        return [{ type: 'mirrorArray', array: STORAGE_ARRAY_NAME, mirror: MIRROR_ARRAY_NAME }];
      const disk = typeof step.disk === 'number' ? step.disk : getDiskNumber(world, step.disk);
      return step.do === 'grow'
        ? [{ type: 'growArrayDisk', disk, byMb: scenarioSizeToMb(step.by) }]
        : [{ type: 'replaceArrayDisk', disk }];
    },
  ),
};

export const hardwareExpectations = {
  /** A resource's disk is visible to exactly the listed computers. */
  disk: defineExpectation({
    schema: nameSchema,
    properties: { seenBy: namesSchema },
    check(world, name, { seenBy }) {
      const disk = findResourceByName(world, name)?.parameters.disk;
      if (disk === undefined) return `disk ${name} does not exist`;
      const visibleTo = rows(world, 'node').flatMap((node) =>
        isDiskVisible(world, node.id, disk) ? [node.name] : [],
      );
      return seenBy === undefined || haveSameNames(visibleTo, seenBy)
        ? null
        : `${name} is visible to ${visibleTo.join(', ') || 'no node'}`;
    },
  }),
};
