import type { CableKind, DeviceSetup, WorldSetup } from '#domain';
import { isPowerSource } from '#domain/selectors';

export interface CableEnd {
  readonly device: string;
  /** Empty if the handout does not disclose the port. */
  readonly port: string;
}

export interface Link {
  readonly kind: CableKind;
  readonly ends: readonly [CableEnd, CableEnd];
  /** The trainee has yet to make this connection. */
  readonly isPlanned: boolean;
}

type DrawnDevice = Pick<DeviceSetup, 'name' | 'model' | 'deviceKind' | 'rack'>;

/** The hardware and cabling that a handout shows. */
export interface Cabling {
  /** `start` and `solved` show individual cables. `design` shows only which devices are connected. */
  readonly view: 'start' | 'solved' | 'design';
  readonly devices: readonly (DrawnDevice & { readonly isPlanned: boolean })[];
  readonly links: readonly Link[];
}

export function toEnd(id: string): CableEnd {
  const [device = '', port = ''] = id.toUpperCase().split('/');
  return { device, port };
}

/** Returns the cabling of hardware that is completely installed. */
export const toCabling = ({
  devices,
  cables,
}: Pick<WorldSetup, 'cables'> & { readonly devices: readonly DrawnDevice[] }): Cabling => ({
  view: 'solved',
  devices: devices.map((device) => ({ ...device, name: device.name.toUpperCase(), isPlanned: false })),
  links: cables.map(({ cableKind: kind, from, to }) => ({
    kind,
    ends: [toEnd(from), toEnd(to)],
    isPlanned: false,
  })),
});

/** Lists each power source with the power supplies that it feeds, by outlet. */
export function listPowerFeeds({ devices, links }: Cabling) {
  return devices.filter(isPowerSource).map(({ name }) => ({
    source: name,
    outlets: links
      .flatMap(({ ends: [a, b] }) => (a.device === name ? [[a, b]] : b.device === name ? [[b, a]] : []))
      .filter(([outlet]) => outlet?.port.startsWith('OUT'))
      .map(([outlet, supply]) =>
        `${outlet?.port} → ${supply?.device} ${supply?.port}`.replaceAll(' ', '\u00a0'),
      )
      .sort((a, b) => a.localeCompare(b, 'en', { numeric: true })),
  }));
}
