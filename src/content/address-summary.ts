import type { Translate } from '#i18n';

interface AddressSettings {
  readonly address: string;
  readonly mask: string;
  readonly gateway: string;
  readonly preferredDns: string;
}

/** Describes a connection's static settings, as its property sheet shows them before they are applied. */
export function describeStaticAddress(
  { address, mask, gateway, preferredDns }: AddressSettings,
  translate: Translate,
): string {
  const none = translate('consoles-windows:network.properties.summaryNone', {});
  return translate('consoles-windows:network.properties.summaryFixed', {
    address,
    mask,
    gateway: gateway || none,
    dns: preferredDns || none,
  });
}
