import type { NetworkInterfaceInfo } from 'node:os';
import type { JoinAddress } from '#api';

/** The default address to listen on, because every computer in the classroom must be able to connect. */
export const ALL_INTERFACES = '0.0.0.0';

/** The result of `os.networkInterfaces`. */
export type NetworkInterfaces = Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>;

/** The names that Windows, macOS and Linux give to the adapters of VPNs, hypervisors and containers. */
const VIRTUAL_NAME =
  /vpn|virtual|vmware|vmnet|vbox|wsl|default switch|docker|tailscale|zerotier|wireguard|hamachi|nordlynx|bluetooth|^(?:br-|bridge|virbr|veth[\da-f]|lxc|lxd|cni|podman|u?tun|tap|wg|zt|ppp|ipsec)/i;

/**
 * Windows often calls such an adapter just "Ethernet 2". These are the hardware addresses of a tunnel, of the host
 * adapters of VirtualBox and VMware, and of the TAP, AnyConnect, GlobalProtect and FortiClient drivers.
 */
const VIRTUAL_MAC = /^(?:00:00:00|0a:00:27|00:50:56:c0|00:ff|00:05:9a|02:50:41|00:09:0f)/i;

const isVirtual = (name: string, { mac, netmask }: NetworkInterfaceInfo): boolean =>
  VIRTUAL_NAME.test(name) || VIRTUAL_MAC.test(mac) || netmask === '255.255.255.255';

/** Lists the addresses at which other computers might reach a server, in the system's order. */
export function listAddresses(
  interfaces: NetworkInterfaces,
  host: string,
  port: number,
): readonly JoinAddress[] {
  const isWildcard = host === ALL_INTERFACES || host === '::';
  return Object.entries(interfaces).flatMap(([adapter, list = []]) =>
    list
      .filter(
        ({ family, internal, address }) => family === 'IPv4' && !internal && (isWildcard || address === host),
      )
      .map((info) => ({
        url: `http://${info.address}:${port}/`,
        adapter,
        isVirtual: isVirtual(adapter, info),
      })),
  );
}

/**
 * Sorts addresses so that the one for trainees comes first: the instructor's choice, also after DHCP has changed its
 * address, and otherwise a real adapter. An adapter that has received no address (169.254.x.x) comes after the others.
 */
export function rankAddresses(
  addresses: readonly JoinAddress[],
  chosen?: JoinAddress,
): readonly JoinAddress[] {
  const rank = ({ url, adapter, isVirtual }: JoinAddress): number =>
    [
      url === chosen?.url,
      adapter === chosen?.adapter,
      !isVirtual && !url.includes('//169.254.'),
      !isVirtual,
      true,
    ].indexOf(true);
  return addresses.toSorted((a, b) => rank(a) - rank(b));
}
