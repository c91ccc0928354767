import type { Design, LicenseKind, WorldSetup } from '#domain';
import type { CompiledLevel } from '#levels';
import { getChallengeRules, isSiteLink, listDesignParts, listExchangeNodes } from './design-parts.ts';
import { countExtraDrives, storagePrices } from './storage-options.ts';

type BillItem =
  | { readonly kind: 'device'; readonly model: string }
  | { readonly kind: 'card'; readonly card: string }
  | { readonly kind: 'license'; readonly license: LicenseKind }
  | { readonly kind: 'siteLink' | keyof typeof storagePrices };

export type BillLine = BillItem & { readonly quantity: number; readonly unitPrice: number };

/** Everything that a design needs and that the customer does not own yet. */
export interface Bill {
  readonly lines: readonly BillLine[];
  readonly total: number;
}

const countIn = (values: readonly string[], value: string): number =>
  values.filter((one) => one === value).length;

function countLicenses(setup: WorldSetup, design: Design): Readonly<Record<LicenseKind, number>> {
  const { nodes, frontEnds } = listDesignParts(setup, design);
  return {
    windowsEnterprise: nodes.length,
    exchangeEnterprise: listExchangeNodes(design).length,
    frontEnd: frontEnds.length,
    mirroring: design.sheet.mirror === null ? 0 : 1,
  };
}

export function getBill(level: Pick<CompiledLevel, 'setup'>, design: Design): Bill {
  const { catalog, ownedLicenses } = getChallengeRules(level);
  const parts = listDesignParts(level.setup, design);
  const models = design.devices.map(({ model }) => model);
  const cards = design.cards.map(({ card }) => card);
  const licenses = Object.entries(countLicenses(level.setup, design)) as [LicenseKind, number][];
  const siteLinks = design.cables.filter((cable) => isSiteLink(level.setup, parts, cable));
  const lines = [
    ...Object.entries(catalog.devices).map(
      ([model, { price }]): BillLine => ({
        kind: 'device',
        model,
        quantity: countIn(models, model),
        unitPrice: price,
      }),
    ),
    ...Object.entries(catalog.cards).map(
      ([card, unitPrice]): BillLine => ({ kind: 'card', card, quantity: countIn(cards, card), unitPrice }),
    ),
    ...licenses.map(
      ([license, needed]): BillLine => ({
        kind: 'license',
        license,
        quantity: needed - (ownedLicenses[license] ?? 0),
        unitPrice: catalog.licenses[license],
      }),
    ),
    { kind: 'siteLink', quantity: siteLinks.length, unitPrice: catalog.siteLink.price } satisfies BillLine,
    {
      kind: 'drive',
      quantity: countExtraDrives(design.sheet),
      unitPrice: storagePrices.drive,
    } satisfies BillLine,
    {
      kind: 'raid6License',
      quantity: Number(design.sheet.raid === '6'),
      unitPrice: storagePrices.raid6License,
    } satisfies BillLine,
  ].filter(({ quantity }) => quantity > 0);
  return { lines, total: lines.reduce((sum, { quantity, unitPrice }) => sum + quantity * unitPrice, 0) };
}
