import { z } from 'zod/mini';
import { isUsableHostAddress, isValidMask, isValidUnicastAddress, sameSubnet } from '../../core/addresses.ts';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findAddressOwner } from '../address-conflicts.ts';
import type { BoundAddress } from '../world.ts';
import { additionalAddressesSchema, checkAddressesUnique } from './address-support.ts';
import { checkNodeRunning } from './computer-checks.ts';
import { checkConnectionName, findConnectionByAdapter } from './connection-names.ts';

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

/** Whether the text is a valid DNS or WINS server address. The loopback address is allowed (W-31). */
const isValidServerAddress = (text: string): boolean => isValidUnicastAddress(text) || text === '127.0.0.1';

function checkNameServers({ dns, wins = [] }: ConfigureConnection): CheckResult {
  const invalidDns = dns.find((server) => !isValidServerAddress(server));
  const invalidWins = wins.find((server) => !isValidServerAddress(server));
  return (
    rejectIf(invalidDns !== undefined, 'dns.invalid', { address: invalidDns ?? '' }) ??
    rejectIf(invalidWins !== undefined, 'wins.invalid', { address: invalidWins ?? '' })
  );
}

/** Checks that any additional addresses are unique, are valid, and accompany a static primary address. */
function checkAdditionalAddresses({ address: first, moreAddresses = [] }: ConfigureConnection): CheckResult {
  const invalid = moreAddresses.find(
    ({ address, mask }) => !isValidUnicastAddress(address) || !isUsableHostAddress(address, mask),
  );
  const invalidMask = moreAddresses.find(({ mask }) => !isValidMask(mask));
  return (
    rejectIf(first === '' && moreAddresses.length > 0, 'address.invalid', { address: '' }) ??
    rejectIf(invalidMask !== undefined, 'mask.invalid', { mask: invalidMask?.mask ?? '' }) ??
    rejectIf(invalid !== undefined, 'address.invalid', { address: invalid?.address ?? '' }) ??
    checkAddressesUnique(first, moreAddresses)
  );
}

/**
 * Applies the checks of the TCP/IP property sheet. An empty address selects DHCP, although the simulation has
 * no DHCP server (W-29).
 */
function checkTcpIpSettings(command: ConfigureConnection): CheckResult {
  const { address, mask, gateway } = command;
  if (address === '') {
    return (
      rejectIf(mask !== '', 'address.invalid', { address }) ??
      rejectIf(gateway !== '', 'gateway.invalid', { gateway }) ??
      checkNameServers(command)
    );
  }
  const isGatewayValid =
    gateway === '' ||
    (isValidUnicastAddress(gateway) && gateway !== address && sameSubnet(gateway, address, mask));
  return (
    rejectIf(!isValidUnicastAddress(address), 'address.invalid', { address }) ??
    rejectIf(!isValidMask(mask), 'mask.invalid', { mask }) ??
    rejectIf(!isUsableHostAddress(address, mask), 'address.invalid', { address }) ??
    rejectIf(!isGatewayValid, 'gateway.invalid', { gateway }) ??
    checkNameServers(command)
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
      moreAddresses: z.optional(additionalAddressesSchema()),
      gateway: z.string(),
      dns: z.array(z.string()),
      wins: z.optional(z.array(z.string())),
      registerInDns: z.boolean(),
      netbios: z.boolean(),
    }),
  prompt: 'netsh interface ip set address',
  query(world, command) {
    const nic = findConnectionByAdapter(world, command);
    const { node, adapter, address } = command;
    return runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(nic === undefined, 'connection.unknown', { node, adapter }),
      () => checkConnectionName(world, assertDefined(nic), command.name),
      () => checkTcpIpSettings(command),
      () => checkAdditionalAddresses(command),
      () => {
        for (const requested of [address, ...(command.moreAddresses ?? []).map((more) => more.address)]) {
          const owner = findAddressOwner(world, requested, assertDefined(nic).id);
          if (owner !== null) return rejectIf(true, 'address.taken', { address: requested, owner });
        }
        return null;
      },
    ]);
  },
  execute(tx, command) {
    const {
      wins: _wins,
      moreAddresses: _more,
      ...nic
    } = assertDefined(findConnectionByAdapter(tx.world, command));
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
