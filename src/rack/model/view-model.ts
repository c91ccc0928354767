import type { CableId, CableKind, DeviceId, DeviceKind, PartKind, PortId, PortKind } from '#domain';

/** The visible side of the racks. Ports are at the rear, and power buttons and disks are at the front. */
export type RackSide = 'front' | 'rear';

/** A port's link state. `empty` means that no cable is connected. */
export type PortLedState = 'empty' | 'down' | 'up' | 'off' | 'noPower';

/** The status shown next to a device's status LED. Each value has a translation in the `rack` namespace. */
export type DeviceDisplayStatus =
  | 'up'
  | 'down'
  | 'paused'
  | 'joining'
  | 'starting'
  | 'stopping'
  | 'hung'
  | 'noSystem'
  | 'setup'
  | 'off'
  | 'noPower'
  | 'fault'
  | 'tripped'
  | 'overloaded'
  | 'onBattery'
  | 'on';

/** An LED's appearance. Shapes and blink patterns supplement the colors. */
export type LedState = 'off' | 'good' | 'activity' | 'warning' | 'fault' | 'flashingGreen' | 'flashingAmber';

export interface PortView {
  readonly id: PortId;
  /** The port name without the device, such as `nic1`. It is also the anchor key in the drawing. */
  readonly key: string;
  readonly label: string;
  /** The Windows connection name of a LAN port. Empty for other ports. */
  readonly connection: string;
  readonly portKind: PortKind;
  readonly cable: CableId | null;
  readonly link: PortLedState;
  /** Whether the link carries traffic, which makes its activity LED blink. */
  readonly active: boolean;
  /** Whether the port is known to have failed. It is never set where the trainee must find the cause. */
  readonly broken: boolean;
  /** Whether the part that provides the port has been taken out. */
  readonly isRemoved: boolean;
}

export type PartLedState = 'green' | 'flashingGreen' | 'flashingAmber' | 'amber' | 'off';

/** A slot for a replaceable part. */
export interface PartView {
  /** The device name and the slot, as in `ARRAY1/bay3`. */
  readonly name: string;
  /** The anchor key in the drawing. */
  readonly slot: string;
  readonly kind: PartKind;
  readonly isPresent: boolean;
  readonly isTagged: boolean;
  readonly led: PartLedState;
  readonly sizeGb: number | undefined;
}

/** The bays of a RAID set or, if `level` is null, of the hot spares. */
export interface BayGroup {
  readonly bays: readonly number[];
  readonly level: string | null;
  /** The drive letter without the colon. Empty if none is assigned. */
  readonly letter: string;
}

export interface PowerDisplay {
  readonly watts: number;
  /** Null if the device has no rating. */
  readonly loadPercent: number | null;
  /** Null if the device has no battery. */
  readonly runtimeMinutes: number | null;
}

/** A spare, a removed part, or a device or card from the parts shelf. Its text is localized. */
export interface CartItem {
  readonly id: string;
  readonly picture:
    | { readonly kind: PartKind; readonly sizeGb?: number | undefined }
    | { readonly model: string; readonly heightUnits: number };
  readonly caption: string;
  /** The quantity, the price or the place that it came from. */
  readonly detail: string;
  readonly isAvailable: boolean;
  /** Whether it was removed from a device. */
  readonly isUsed: boolean;
}

export interface CartView {
  readonly title: string;
  readonly items: readonly CartItem[];
  /** Whether installed parts can be moved to the cart, and spares can be ordered. */
  readonly acceptsParts: boolean;
}

/** A storage array disk that has no physical drives, shown on the front panel with an LED and a drive letter. */
export interface DiskView {
  readonly number: number;
  /** The drive letter without the colon. Empty if none is assigned. */
  readonly letter: string;
  readonly led: LedState;
}

/** A status. Each has its own icon as well as its own color. */
export type WallTone = 'good' | 'warning' | 'alarm' | 'idle';

/** The cluster's report on a server. */
export interface ClusterAnnotation {
  readonly status: Extract<DeviceDisplayStatus, 'up' | 'down' | 'paused' | 'joining'>;
  readonly groups: readonly { readonly name: string; readonly tone: WallTone }[];
}

/** The devices and cables that belong to the current selection. */
export interface RackHighlight {
  readonly devices: readonly DeviceId[];
  readonly cables: readonly CableId[];
  /** The name of the selected part. */
  readonly part?: string;
}

export interface DeviceView {
  readonly id: DeviceId;
  readonly name: string;
  readonly deviceKind: DeviceKind;
  readonly model: string;
  readonly rack: string;
  readonly unit: number;
  readonly heightUnits: number;
  readonly status: DeviceDisplayStatus;
  readonly led: LedState;
  /** Whether the device is receiving power. */
  readonly powered: boolean;
  readonly hasPowerButton: boolean;
  readonly hasConsole: boolean;
  readonly ports: readonly PortView[];
  /** The port key of the card in each expansion slot, or an empty string for an empty slot. */
  readonly slots: readonly string[];
  readonly disks: readonly DiskView[];
  /** The state of the Windows system disk in the first drive bay. A failed disk can be replaced there. */
  readonly systemDisk: 'none' | 'good' | 'dead';
  readonly parts: readonly PartView[];
  /** The number of bays for physical drives. */
  readonly bayCount: number;
  readonly bayGroups: readonly BayGroup[];
  /** Null unless the device is a feed, PDU or UPS. */
  readonly power: PowerDisplay | null;
  /** The cluster groups that the server hosts. */
  readonly groups: ClusterAnnotation['groups'];
}

export interface CableView {
  readonly id: CableId;
  readonly cableKind: CableKind;
  /** The cable type whose color it has. Every heartbeat cable looks like a crossover cable. */
  readonly jacket: CableKind;
  readonly from: PortId;
  readonly to: PortId;
}

/** A cable that was pulled from one port, and hangs from the other. */
export interface LooseCable {
  readonly port: PortId;
  readonly jacket: CableKind;
}

export interface SingleRackView {
  readonly id: string;
  readonly units: number;
  /** The name of the rack's site, if the level defines sites. */
  readonly site?: string | undefined;
}

/** Everything that the rack room displays, as plain data in a stable order. */
export interface RackViewModel {
  readonly racks: readonly SingleRackView[];
  readonly devices: readonly DeviceView[];
  readonly cables: readonly CableView[];
  readonly looseCables?: readonly LooseCable[];
  /** Set where the trainee must find the cause. Tooltips then describe an LED instead of explaining it. */
  readonly hidesCauses?: boolean;
  /** Set while the building has no power. The equipment is drawn as usual, so that it stays readable. */
  readonly isDark?: boolean;
  readonly cart?: CartView | undefined;
}

/** The result of validating a port as the target of a cable. */
export interface CableTargetResult {
  readonly port: PortId;
  readonly ok: boolean;
  /** The cable type that would be used, with `auto` resolved. */
  readonly cableKind: CableKind;
  /** A localized rejection reason or warning. Empty if there is neither. */
  readonly note: string;
}

/** The cable type that the trainee selected. `auto` chooses a type that fits the ports. */
export type SelectedCableKind = CableKind | 'auto';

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

/** A user action in the rack room, which the application converts to commands. */
export type RackIntent =
  | {
      readonly type: 'connect';
      readonly from: PortId;
      readonly to: PortId;
      readonly cableKind: SelectedCableKind;
    }
  | { readonly type: 'disconnect'; readonly cable: CableId; readonly port: PortId }
  | { readonly type: 'pressPower'; readonly device: DeviceId }
  /** The power button was held long enough to force the power off. */
  | { readonly type: 'holdPower'; readonly device: DeviceId }
  /** The trainee asked to replace a server's failed system disk. */
  | { readonly type: 'replaceDisk'; readonly device: DeviceId }
  | { readonly type: 'resetBreaker'; readonly device: DeviceId }
  | { readonly type: 'move'; readonly held: Movable; readonly to: Place }
  | { readonly type: 'selectPart'; readonly part: string }
  | { readonly type: 'openCart' }
  | { readonly type: 'openConsole'; readonly device: DeviceId }
  | { readonly type: 'select'; readonly device: DeviceId | null };
