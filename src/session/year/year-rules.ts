import type { Design, Offer, Shelf, WorldSetup, YearPlan, YearRules } from '#domain';
import { mapValues } from '#kernel';
import type { CompiledLevel } from '#levels';
import { getBill } from '../challenge/bill.ts';
import { getChallengeRules } from '../challenge/design-parts.ts';
import { storagePrices } from '../challenge/storage-options.ts';

/** The price of each spare part, in dollars [SIM]. */
const sparePrices = {
  supply: 250,
  cable: 20,
  networkCard: 150,
  hba: 900,
  battery: 200,
  controller: 1_500,
} as const;

/** Servers and arrays are not for sale, because they would need licenses and a new build. */
const createYearShelf = (shelf: Shelf): Shelf => ({
  ...shelf,
  devices: shelf.devices.filter(({ deviceKind }) => deviceKind !== 'server' && deviceKind !== 'storageArray'),
});

function listSpareOffers({ disks }: WorldSetup): readonly Offer[] {
  const driveSizes = [...new Set(disks.flatMap(({ raid }) => raid?.driveGb ?? []))];
  const kinds = Object.keys(sparePrices) as (keyof typeof sparePrices)[];
  return [
    ...driveSizes.map(
      (sizeGb): Offer => ({
        id: `drive-${sizeGb}`,
        price: storagePrices.drive,
        kind: 'spare',
        spare: { kind: 'drive', sizeGb },
      }),
    ),
    ...kinds.map(
      (kind): Offer => ({ id: `spare-${kind}`, price: sparePrices[kind], kind: 'spare', spare: { kind } }),
    ),
  ];
}

/** Combines the author's plan with the challenge's prices and failure rates. `setup` is that of the year. */
export function createYearRules(
  challenge: CompiledLevel,
  plan: YearPlan,
  design: Design,
  setup: WorldSetup,
): YearRules {
  const { budget, catalog } = getChallengeRules(challenge);
  const shelf = createYearShelf(setup.shelf ?? { units: 0, devices: [], cards: [] });
  const { devices, cards } = shelf;
  const feedModel = challenge.setup.devices.find(({ deviceKind }) => deviceKind === 'powerFeed')?.model;
  const outside = [
    ['power', catalog.devices[feedModel ?? '']],
    ['site', setup.sites && catalog.site],
  ] as const;
  return {
    ...plan,
    users: challenge.setup.mailUsers,
    savings: budget - getBill(challenge, design).total,
    shelf,
    offers: [
      ...listSpareOffers(setup),
      ...devices.map(
        ({ model }): Offer => ({ id: model, price: catalog.devices[model]?.price ?? 0, kind: 'device' }),
      ),
      ...cards.map(({ card }): Offer => ({ id: card, price: catalog.cards[card] ?? 0, kind: 'card' })),
    ],
    deviceRates: mapValues(catalog.devices, ({ failuresPerYear }) => failuresPerYear),
    cableRates: mapValues(catalog.cables, ({ failuresPerYear }) => failuresPerYear),
    outside: outside.flatMap(([source, rate]) =>
      rate === undefined ? [] : { source, failuresPerYear: rate.failuresPerYear, durationMs: rate.repairMs },
    ),
  };
}
