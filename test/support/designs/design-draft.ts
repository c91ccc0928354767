import type { CableKind, Design, PortKind } from '#domain';
import { isPowerSource } from '#domain/selectors';
import {
  type CardModelName,
  type CompiledLevel,
  cardModels,
  type DeviceModelName,
  deviceModels,
} from '#levels';
import { getDeviceNamePrefix } from '../../../src/app/play/rack-room/device-names.ts';

/** Thrown if a recipe needs more ports or rack space than there are, or a part that is not on the shelf. */
export class DoesNotFit extends Error {}

export interface DraftDevice {
  readonly name: string;
  readonly model: DeviceModelName;
  readonly rack: string;
  readonly unit: number;
  readonly freePorts: { readonly name: string; readonly portKind: PortKind }[];
}

const portKindsByCable = {
  lan: ['rj45', 'rj45'],
  crossover: ['rj45', 'rj45'],
  fc: ['fc', 'fc'],
  scsi: ['scsi', 'scsi'],
  power: ['outlet', 'inlet'],
} as const satisfies Record<CableKind, readonly [PortKind, PortKind]>;

export const countFreePorts = ({ freePorts }: DraftDevice, kind: PortKind): number =>
  freePorts.filter(({ portKind }) => portKind === kind).length;

/** Assembles a design document, and chooses the names, rack positions and ports. */
export class DesignDraft {
  readonly devices: DraftDevice[];
  private readonly level: CompiledLevel;
  private readonly unclaimed: Set<DraftDevice>;
  private readonly cards: Design['cards'][number][] = [];
  private readonly cables: Design['cables'][number][] = [];

  constructor(level: CompiledLevel) {
    this.level = level;
    this.devices = level.setup.devices.map(({ name, model, rack, unit, ports }) => ({
      name,
      model: model as DeviceModelName,
      rack,
      unit,
      freePorts: [...ports],
    }));
    this.unclaimed = new Set(this.devices);
  }

  /** Takes one of the customer's devices of this model from these racks, or else buys one. */
  acquire(model: DeviceModelName, racks: readonly string[]): DraftDevice {
    const owned = [...this.unclaimed].find((one) => one.model === model && racks.includes(one.rack));
    if (owned !== undefined && this.unclaimed.delete(owned)) return owned;
    const offer = this.level.setup.shelf?.devices.find((part) => part.model === model);
    if (offer === undefined) throw new DoesNotFit(model);
    const prefix = getDeviceNamePrefix(offer);
    const name = `${prefix}${this.devices.filter((one) => one.name.startsWith(prefix)).length + 1}`;
    const device = {
      name,
      model,
      ...this.findSpace(model, racks),
      freePorts: [...deviceModels[model].ports],
    };
    this.devices.push(device);
    return device;
  }

  /** Installs power equipment from the bottom of a rack, and everything else from the top. */
  private findSpace(model: DeviceModelName, racks: readonly string[]): { rack: string; unit: number } {
    const { heightUnits, deviceKind } = deviceModels[model];
    const units = Array.from(
      { length: (this.level.setup.shelf?.units ?? 0) - heightUnits + 1 },
      (_, at) => at + 1,
    );
    const isPower = isPowerSource({ deviceKind });
    const positions = racks.flatMap((rack) => units.map((unit) => ({ rack, unit })));
    const isFree = ({ rack, unit }: (typeof positions)[number]) =>
      this.devices.every(
        (other) =>
          other.rack !== rack ||
          other.unit >= unit + heightUnits ||
          other.unit + deviceModels[other.model].heightUnits <= unit,
      );
    const space = isPower ? positions.find(isFree) : positions.findLast(isFree);
    if (space === undefined) throw new DoesNotFit('rack space');
    return space;
  }

  /** Installs cards until the server has `count` ports of the card's kind. It must not be cabled yet. */
  ensurePorts(server: DraftDevice, card: CardModelName, count: number): void {
    const { portKind, prefix } = cardModels[card];
    const { slots = 0 }: { readonly slots?: number; readonly heightUnits: number } =
      deviceModels[server.model];
    for (let number = countFreePorts(server, portKind) + 1; number <= count; number++) {
      const slot = this.cards.filter(({ device }) => device === server.name).length + 1;
      if (slot > slots) throw new DoesNotFit('slots');
      this.cards.push({ device: server.name, slot, card });
      server.freePorts.push({ name: `${prefix}${number}`, portKind });
    }
  }

  /** Connects the first free ports. A power cable leads from the source. */
  connect(kind: CableKind, from: DraftDevice, to: DraftDevice): void {
    const take = (device: DraftDevice, wanted: PortKind): string => {
      const index = device.freePorts.findIndex(({ portKind }) => portKind === wanted);
      if (index < 0) throw new DoesNotFit(`${wanted} port on ${device.name}`);
      return `${device.name}/${device.freePorts.splice(index, 1)[0]?.name}`;
    };
    const [fromKind, toKind] = portKindsByCable[kind];
    this.cables.push({ kind, from: take(from, fromKind), to: take(to, toKind) });
  }

  toDesign(sheet: Design['sheet']): Design {
    const purchased = this.devices.slice(this.level.setup.devices.length);
    const devices = purchased.map(({ name, model, rack, unit }) => ({ name, model, rack, unit }));
    return { devices, cards: this.cards, cables: this.cables, sheet };
  }
}
