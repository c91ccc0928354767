import type { BoundAddress, CommandOf, Nic } from '#domain';
import { defaultSubnetMask } from '../shared/default-subnet-mask.ts';

/** The unsaved values on a connection's property sheets. */
export interface TcpipForm {
  readonly name: string;
  /** Whether "Obtain an IP address automatically" is selected. */
  readonly isAutomatic: boolean;
  readonly address: string;
  readonly mask: string;
  /** Any addresses in addition to the primary one. */
  readonly moreAddresses: readonly BoundAddress[];
  readonly gateway: string;
  /** Whether "Obtain DNS server address automatically" is selected. It requires an automatic IP address. */
  readonly isDnsAutomatic: boolean;
  readonly preferredDns: string;
  readonly alternateDns: string;
  /** WINS servers in the order of use. */
  readonly wins: readonly string[];
  readonly registerInDns: boolean;
  readonly netbios: boolean;
}

/** Creates a form from an adapter's current settings. */
export function createTcpipForm(nic: Nic): TcpipForm {
  const isAutomatic = nic.address === '';
  return {
    name: nic.name,
    isAutomatic,
    address: nic.address,
    mask: nic.mask,
    moreAddresses: nic.moreAddresses ?? [],
    gateway: nic.gateway,
    isDnsAutomatic: isAutomatic && nic.dns.length === 0,
    preferredDns: nic.dns[0] ?? '',
    alternateDns: nic.dns[1] ?? '',
    wins: nic.wins ?? [],
    registerInDns: nic.registerInDns,
    netbios: nic.netbios,
  };
}

/** Applies a patch. As in Windows, a static IP address turns off automatic DNS configuration. */
export function updateTcpipForm(form: TcpipForm, patch: Partial<TcpipForm>): TcpipForm {
  const next = { ...form, ...patch };
  return next.isAutomatic ? next : { ...next, isDnsAutomatic: false };
}

/** Fills an empty subnet mask with the default for the address's class. */
export function prefillMask(form: TcpipForm): TcpipForm {
  const mask = defaultSubnetMask(form.address);
  return form.mask === '' && mask !== '' ? { ...form, mask } : form;
}

/** Builds the `configureConnection` command, ignoring disabled fields. */
export function buildConfigureConnectionCommand(
  form: TcpipForm,
  node: string,
  adapter: string,
): CommandOf<'configureConnection'> {
  const fixed = !form.isAutomatic;
  return {
    type: 'configureConnection',
    node,
    adapter,
    name: form.name.trim(),
    address: fixed ? form.address : '',
    mask: fixed ? form.mask : '',
    ...(fixed && form.moreAddresses.length > 0 ? { moreAddresses: [...form.moreAddresses] } : {}),
    gateway: fixed ? form.gateway : '',
    dns: form.isDnsAutomatic ? [] : [form.preferredDns, form.alternateDns].filter((server) => server !== ''),
    ...(form.wins.length === 0 ? {} : { wins: [...form.wins] }),
    registerInDns: form.registerInDns,
    netbios: form.netbios,
  };
}

/** Lists the static addresses for the IP Settings tab, primary address first. */
export function listStaticAddresses(form: TcpipForm): readonly BoundAddress[] {
  if (form.isAutomatic || form.address === '') return [];
  return [{ address: form.address, mask: form.mask }, ...form.moreAddresses];
}

/** Replaces the form's addresses. The first becomes the primary address on the General tab. */
export function withAddresses(
  form: TcpipForm,
  [first, ...moreAddresses]: readonly BoundAddress[],
): TcpipForm {
  return { ...form, address: first?.address ?? '', mask: first?.mask ?? '', moreAddresses };
}

/** Whether the form differs from the adapter's current settings. */
export function differsFromAdapter(form: TcpipForm, nic: Nic): boolean {
  return JSON.stringify(form) !== JSON.stringify(createTcpipForm(nic));
}
