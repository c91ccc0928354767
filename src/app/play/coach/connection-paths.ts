import { describeStaticAddress } from '#content';
import type { CommandOf, World } from '#domain';
import { t, translate } from '#i18n';
import { findConnection } from '#session';
import type { ConsolePath } from './console-path-model.ts';

const address = (label: string, value: string, why: string) =>
  ({ kind: 'address', label, value, why }) as const;

/** Builds the path to a connection's TCP/IP settings. */
export function buildAddressPath(
  { node, adapter, ...settings }: CommandOf<'configureConnection'>,
  world: World,
): ConsolePath {
  const { name = '', gateway = '', dns = [] } = findConnection(world, { node, adapter }) ?? {};
  const of = (key: 'address' | 'mask' | 'gateway' | 'preferred' | 'alternate') =>
    t(`consoles-windows:network.tcpip.${key}`);
  const sheet = t('consoles-windows:network.properties.title', { name });
  const status = t('consoles-windows:network.state.title', { name });
  const isPrivate = settings.gateway === '' && settings.dns.length === 0;
  return {
    node,
    console: 'network-connections',
    valuesReason: t(isPrivate ? 'coach:values.privateAddress' : 'coach:values.publicAddress'),
    select: [name],
    menu: [t('consoles-windows:common.file'), t('consoles-windows:network.menu.properties')],
    dialogs: [
      status,
      sheet,
      t('consoles-windows:network.tcpip.title'),
      t('consoles-windows:network.error.title'),
    ],
    fields: [
      {
        kind: 'radio',
        label: t('consoles-windows:network.tcpip.fixed'),
        why: t('coach:field.staticAddress'),
      },
      address(
        of('address'),
        settings.address,
        t(isPrivate ? 'coach:field.privateAddress' : 'coach:field.publicAddress'),
      ),
      address(of('mask'), settings.mask, t('coach:field.mask')),
      // A field is also listed if it has to be cleared.
      ...(settings.gateway || gateway
        ? [
            address(
              of('gateway'),
              settings.gateway,
              t(isPrivate ? 'coach:values.privateAddress' : 'coach:field.gateway'),
            ),
          ]
        : []),
      ...(['preferred', 'alternate'] as const).flatMap((key, index) =>
        settings.dns[index] || dns[index]
          ? address(
              of(key),
              settings.dns[index] ?? '',
              t(isPrivate ? 'coach:values.privateAddress' : 'coach:field.dns'),
            )
          : [],
      ),
      {
        kind: 'open',
        button: t('consoles-windows:network.properties.tcpipProperties'),
        line: t('consoles-windows:network.properties.item.tcpip'),
        // The summary omits the alternate DNS server, so a change to it shows only as pending.
        value: `${describeStaticAddress({ ...settings, preferredDns: settings.dns[0] ?? '' }, translate)}${dns[1] === settings.dns[1] ? '' : ` ${t('consoles-windows:network.properties.pending')}`}`,
      },
    ],
  };
}

export const buildEnablePath = (command: CommandOf<'setConnectionEnabled'>, world: World): ConsolePath => ({
  node: command.node,
  console: 'network-connections',
  select: [findConnection(world, command)?.name ?? ''],
  menu: [
    t('consoles-windows:common.file'),
    t(`consoles-windows:network.menu.${command.enabled ? 'enable' : 'disable'}`),
  ],
  dialogs: [],
});
