import { z } from 'zod/mini';
import { isHostOf, isValidAddress, isValidMask, sameSubnet } from '../../core/addresses.ts';
import { judge, must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { addressHolder } from '../address-conflicts.ts';
import type { BoundAddress } from '../world.ts';
import { boundAddresses, eachOnce } from './address-support.ts';
import { runningNode } from './computer-checks.ts';
import { connectionOf, goodConnectionName } from './connection-names.ts';

export interface ConfigureConnection {
  readonly type: 'configureConnection';
  readonly node: string;
  /** The LAN port name, such as `nic1`. */
  readonly adapter: string;
  readonly name: string;
  readonly address: string;
  readonly mask: string;
  /** Additional IP addresses in display order, if any. */
  readonly moreAddresses?: BoundAddress[];
  readonly gateway: string;
  readonly dns: string[];
  /** WINS servers in order of use, if any. */
  readonly wins?: string[];
  readonly registerInDns: boolean;
  readonly netbios: boolean;
}

const isServer = (text: string): boolean => isValidAddress(text) || text === '127.0.0.1'; // W-31

function goodServers({ dns, wins = [] }: ConfigureConnection): Refusal {
  const wrongDns = dns.find((server) => !isServer(server));
  const wrongWins = wins.find((server) => !isServer(server));
  return (
    refuseIf(wrongDns !== undefined, 'dns.invalid', { address: wrongDns ?? '' }) ??
    refuseIf(wrongWins !== undefined, 'wins.invalid', { address: wrongWins ?? '' })
  );
}

/** Additional addresses require a static primary address. Each must be unique and valid for its mask. */
function goodMoreAddresses({ address: first, moreAddresses = [] }: ConfigureConnection): Refusal {
  const wrong = moreAddresses.find(
    ({ address, mask }) => !isValidAddress(address) || !isHostOf(address, mask),
  );
  const wrongMask = moreAddresses.find(({ mask }) => !isValidMask(mask));
  return (
    refuseIf(first === '' && moreAddresses.length > 0, 'address.invalid', { address: '' }) ??
    refuseIf(wrongMask !== undefined, 'mask.invalid', { mask: wrongMask?.mask ?? '' }) ??
    refuseIf(wrong !== undefined, 'address.invalid', { address: wrong?.address ?? '' }) ??
    eachOnce(first, moreAddresses)
  );
}

/**
 * Applies the checks of the TCP/IP property sheet. An empty address selects DHCP, although the simulation has
 * no DHCP server (W-29).
 */
function goodNumbers(command: ConfigureConnection): Refusal {
  const { address, mask, gateway } = command;
  if (address === '') {
    return (
      refuseIf(mask !== '', 'address.invalid', { address }) ??
      refuseIf(gateway !== '', 'gateway.invalid', { gateway }) ??
      goodServers(command)
    );
  }
  const gatewayFits =
    gateway === '' || (isValidAddress(gateway) && gateway !== address && sameSubnet(gateway, address, mask));
  return (
    refuseIf(!isValidAddress(address), 'address.invalid', { address }) ??
    refuseIf(!isValidMask(mask), 'mask.invalid', { mask }) ??
    refuseIf(!isHostOf(address, mask), 'address.invalid', { address }) ??
    refuseIf(!gatewayFits, 'gateway.invalid', { gateway }) ??
    goodServers(command)
  );
}

/**
 * Sets a network connection's name and TCP/IP properties (W-28 to W-33). Settings that are valid but not
 * recommended are accepted. The cluster wizards warn about them during analysis.
 */
export const configureConnection: CommandSpec<ConfigureConnection> = {
  type: 'configureConnection',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      adapter: z.string().check(z.minLength(1)),
      name: z.string(),
      address: z.string(),
      mask: z.string(),
      moreAddresses: z.optional(boundAddresses()),
      gateway: z.string(),
      dns: z.array(z.string()),
      wins: z.optional(z.array(z.string())),
      registerInDns: z.boolean(),
      netbios: z.boolean(),
    }),
  place: 'Network Connections ▸ connection ▸ Properties ▸ Internet Protocol (TCP/IP)',
  prompt: 'netsh interface ip set address',
  query(world, command) {
    const nic = connectionOf(world, command);
    const { node, adapter, address } = command;
    return judge([
      () => runningNode(world, node),
      () => refuseIf(nic === undefined, 'connection.unknown', { node, adapter }),
      () => goodConnectionName(world, must(nic), command.name),
      () => goodNumbers(command),
      () => goodMoreAddresses(command),
      () => {
        for (const wanted of [address, ...(command.moreAddresses ?? []).map((more) => more.address)]) {
          const owner = addressHolder(world, wanted, must(nic).id);
          if (owner !== null) return refuseIf(true, 'address.taken', { address: wanted, owner });
        }
        return null;
      },
    ]);
  },
  execute(tx, command) {
    const { wins: _wins, moreAddresses: _more, ...nic } = must(connectionOf(tx.world, command));
    const { node, name, address, mask, gateway, dns, wins = [], registerInDns, netbios } = command;
    const { moreAddresses = [] } = command;
    const settings = { name, address, mask, gateway, dns, registerInDns, netbios };
    tx.put('nic', nic.id, {
      ...nic,
      ...settings,
      ...(moreAddresses.length === 0 ? {} : { moreAddresses }),
      ...(wins.length === 0 ? {} : { wins }),
    });
    tx.emit('connection.configured', nic.id, { node, connection: name, address });
  },
};
