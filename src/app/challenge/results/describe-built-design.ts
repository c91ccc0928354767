import { localizeEnumValue } from '#content';
import type { Design, World } from '#domain';
import { rows } from '#domain/selectors';
import { t, translate } from '#i18n';
import type { CompiledLevel } from '#levels';
import { type BillLine, listDesignParts } from '#session';
import { type AddressRow, completeAddressPlan, EMPTY_ROW } from '../../play/print/address-rows.ts';
import { type Cabling, toEnd } from '../../play/print/cabling.ts';

export function describeBillLine(line: BillLine): string {
  if (line.kind === 'device') return localizeEnumValue('model', line.model, translate);
  if (line.kind === 'card') return localizeEnumValue('card', line.card, translate);
  return t(`design-results:bill.${line.kind === 'license' ? line.license : line.kind}`);
}

export const getDesignCabling = (level: CompiledLevel, design: Design): Cabling => ({
  view: 'solved',
  devices: listDesignParts(level.setup, design).all.map((device) => ({
    ...device,
    name: device.name.toUpperCase(),
    isPlanned: false,
  })),
  links: design.cables.map(({ kind, from, to }) => ({
    kind,
    ends: [toEnd(from), toEnd(to)],
    isPlanned: false,
  })),
});

function listAdapters(world: World): readonly AddressRow[] {
  return rows(world, 'nic').flatMap(({ node, port, team = [port], name, address, mask, gateway, dns }) => {
    const adapter = `${team.map((id) => toEnd(id).port).join('+')} (${name})`;
    const row = { name: world.entities.node[node]?.name ?? '', adapter, address, mask, gateway };
    return address === '' ? [] : { ...EMPTY_ROW, kind: 'adapter', ...row, dns: dns.join(', ') };
  });
}

function listVirtualAddresses(world: World): readonly AddressRow[] {
  const resources = rows(world, 'resource');
  return resources.flatMap(({ resourceType, group, parameters: { address = '', mask = '' } }) => {
    if (resourceType !== 'IP Address') return [];
    const name =
      resources.find((one) => one.group === group && one.resourceType === 'Network Name')?.parameters
        .networkName ??
      world.entities.group[group]?.name ??
      '';
    return {
      ...EMPTY_ROW,
      kind: name === world.cluster?.name ? 'cluster' : 'virtualServer',
      name,
      address,
      mask,
    };
  });
}

/** Returns the addresses that a built design uses, including any that a console change assigned. */
export function readAddressPlan(world: World): readonly AddressRow[] {
  const { controller, controllerAddress, otherControllers = [], domain } = world.directory;
  const controllers = [{ device: controller, address: controllerAddress }, ...otherControllers].map(
    ({ device, address }): AddressRow => ({
      ...EMPTY_ROW,
      kind: 'controller',
      name: `${world.entities.device[device]?.name} (${domain})`,
      address,
    }),
  );
  const { nlb } = world;
  const balanced: readonly AddressRow[] = nlb
    ? [{ ...EMPTY_ROW, kind: 'nlb', name: nlb.name, address: nlb.address, mask: nlb.mask }]
    : [];
  return completeAddressPlan([
    ...controllers,
    ...listAdapters(world),
    ...listVirtualAddresses(world),
    ...balanced,
  ]);
}
