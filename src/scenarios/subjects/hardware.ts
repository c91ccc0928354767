import { z } from 'zod';
import type { PortId } from '#domain';
import { findResourceByName, getSparesCart, isDiskVisible, rows, sameName } from '#domain/selectors';
import { driveSizeSchema, driveSizeToGb } from '#levels';
import { defineExpectation, defineStep } from '../definitions.ts';
import { lunSchema, nameSchema, namesSchema, scenarioSizeToMb, sizeSchema } from '../fields.ts';
import { getLunNumber } from '../lab-equipment.ts';
import { FIRST_RACK_NAME } from '../lab-racks.ts';
import { FC_SWITCH_NAMES, getNodeFibreCableEnds, STORAGE_ARRAY_NAME } from '../lab-setup.ts';
import { MIRROR_ARRAY_NAME, MIRROR_SWITCH_PORT } from '../lab-sites.ts';
import { haveSameNames } from '../states.ts';

/** The name that scenarios use for the storage array. */
const ARRAY_ALIAS = 'array';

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
  /** Removes a device, an expansion card, or a part such as `ARRAY/bay2`. */
  takeOut: defineStep(
    z.union([nameSchema, z.strictObject({ device: nameSchema, slot: z.number().int() })]),
    (part) => {
      if (typeof part !== 'string') return [{ type: 'removeCard', ...part }];
      return [part.includes('/') ? { type: 'removePart', part } : { type: 'removeDevice', device: part }];
    },
  ),
  /**
   * Installs an expansion card or a new `part`. A drive's `size` defaults to that of its bay. With `same`, the part that
   * was last removed from there is put back instead.
   */
  fit: defineStep(
    z.union([
      z.strictObject({ device: nameSchema, slot: z.number().int(), card: nameSchema }),
      z.strictObject({ part: nameSchema, size: driveSizeSchema.optional(), same: z.boolean().optional() }),
    ]),
    (step, { world }) => {
      if ('card' in step) return [{ type: 'fitCard', ...step }];
      const { part, size, same } = step;
      const removed =
        getSparesCart(world).removed.findLast(({ from }) => sameName(from, part))?.label ?? part;
      const source = same === true ? { removed } : size !== undefined && { sizeGb: driveSizeToGb(size) };
      return [{ type: 'installPart', part, ...source }];
    },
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
    ({ disk, nodes = null }, { world }) => [{ type: 'setLunMask', disk: getLunNumber(world, disk), nodes }],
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
   * Expands a LUN (H-20), replaces it with an empty one, enables its failed RAID set (HW-7), or mirrors the array
   * to MIRROR. `disk` is a disk number or the name of a Physical Disk resource.
   */
  array: defineStep(
    z.discriminatedUnion('do', [
      z.strictObject({ do: z.literal('grow'), disk: lunSchema, by: sizeSchema }),
      z.strictObject({ do: z.literal('replace'), disk: lunSchema }),
      z.strictObject({ do: z.literal('enable'), disk: lunSchema }),
      z.strictObject({ do: z.literal('mirror') }),
    ]),
    (step, { world }) => {
      if (step.do === 'mirror')
        return [{ type: 'mirrorArray', array: STORAGE_ARRAY_NAME, mirror: MIRROR_ARRAY_NAME }];
      const disk = getLunNumber(world, step.disk);
      if (step.do === 'enable') return [{ type: 'enableArrayDisk', disk }];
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
