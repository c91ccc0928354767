import { describeReason, formatPortLabel, localizeEnumValue } from '#content';
import type {
  Catalog,
  Command,
  PartKind,
  RemovedPart,
  ShelfCard,
  ShelfDevice,
  SpareStock,
  World,
} from '#domain';
import { findPart, getPartState, getSparesCart, isPowerSource, listParts, rows } from '#domain/selectors';
import { formatDuration, t, translate } from '#i18n';
import type { CartItem, CartView, Movable, Place, PlaceResult } from '#rack/model';
import { formatPortName } from '#report';
import { getChallengeRules, getLevelActivity, type Session } from '#session';
import { formatDollars } from '../../shell/design-scores-text.ts';
import { findFreeDeviceName, getDeviceNamePrefix } from './device-names.ts';
import { submitWithFeedback } from './hardware-commands.ts';
import { installPart, removePart, replaceCable } from './part-commands.ts';
import { formatOrigin } from './part-text.ts';
import type { SpareChoice } from './spare-choices.ts';

/** One way to move something in the rack. The engine's verdict on `command` decides whether it is valid. */
interface Move {
  readonly place: Place;
  readonly title: string;
  readonly command: Command;
  readonly perform: (session: Session) => unknown;
}

/** An item on the cart, and the places that it fits. */
interface Offer {
  readonly item: CartItem;
  readonly listMoves: () => readonly Move[];
}

/** Identifies a spare from the stock, or a removed part by its label. */
export type CartSpare = { readonly kind: PartKind; readonly sizeGb?: number } | { readonly removed: string };

const cardKinds = { rj45: 'networkCard', fc: 'hba', scsi: 'scsiCard' } as const;

/** Returns a spare's ID on the cart. A stock entry without a size supplies drives of any size. */
export function getCartItemId(world: World, spare: CartSpare): string {
  if ('removed' in spare) return `removed:${spare.removed}`;
  const isListed = getSparesCart(world).stock.some(
    ({ kind, sizeGb }) => kind === spare.kind && sizeGb === spare.sizeGb,
  );
  return spare.sizeGb !== undefined && isListed ? `${spare.kind}:${spare.sizeGb}` : spare.kind;
}

/** Returns the spares, the removed parts and the parts shelf, or undefined if the level has none of them. */
export function buildCartView(session: Session): CartView | undefined {
  const items = listOffers(session).map(({ item }) => item);
  if (items.length === 0) return undefined;
  const { hasCatalog } = getLevelActivity(session.level);
  return { title: t(hasCatalog ? 'rack:cart.catalog' : 'rack:cart.title'), items, acceptsParts: !hasCatalog };
}

/** Asks the engine about each place that something fits. */
export function listPlaces(session: Session, held: Movable): readonly PlaceResult[] {
  return listMoves(session, held).map(({ place, title, command }) => {
    const verdict = session.query(command);
    if (!verdict.ok) return { place, title, ok: false, note: describeReason(verdict, translate) };
    const { warnings, simSeconds } = verdict;
    const duration = simSeconds ? t('rack:move.duration', { time: formatDuration(simSeconds * 1000) }) : '';
    return {
      place,
      title,
      ok: true,
      note: warnings[0] === undefined ? duration : describeReason(warnings[0], translate),
    };
  });
}

export function moveTo(session: Session, held: Movable, place: Place): void {
  const moves = listMoves(session, held);
  moves.find((move) => JSON.stringify(move.place) === JSON.stringify(place))?.perform(session);
}

function listMoves(session: Session, held: Movable): readonly Move[] {
  if ('cartItem' in held)
    return (
      listOffers(session)
        .find(({ item }) => item.id === held.cartItem)
        ?.listMoves() ?? []
    );
  const { part } = held;
  const title = t('rack:move.remove', { part: formatPortLabel(part, translate) });
  return [
    {
      place: { kind: 'cart' },
      title,
      command: { type: 'removePart', part },
      perform: (session) => removePart(session, part),
    },
  ];
}

function listOffers(session: Session): readonly Offer[] {
  const { world } = session.frame();
  const catalog = getLevelActivity(session.level).hasCatalog
    ? getChallengeRules(session.level).catalog
    : undefined;
  const { stock, removed } = getSparesCart(world);
  return [
    ...stock.map((spare) => offerSpare(world, spare)),
    ...removed.toReversed().map((part) => offerRemovedPart(world, part)),
    ...(world.shelf?.devices ?? []).map((device) => offerDevice(world, device, catalog)),
    ...(world.shelf?.cards ?? []).map((card) => offerCard(world, card, catalog?.cards[card.card])),
  ];
}

function describeSpare({ kind, sizeGb }: Pick<SpareStock, 'kind' | 'sizeGb'>) {
  const caption =
    sizeGb === undefined ? localizeEnumValue('partKind', kind, translate) : t('rack:cart.drive', { sizeGb });
  return { picture: { kind, sizeGb }, caption };
}

function describeStock(left: number | null, price?: number) {
  const count = left === null ? t('rack:cart.unlimited') : t('rack:cart.left', { left });
  return {
    detail: price === undefined ? count : formatDollars(price),
    isAvailable: left !== 0,
    isUsed: false,
  };
}

function offerSpare(world: World, spare: SpareStock): Offer {
  const { kind, sizeGb, left } = spare;
  return {
    item: { id: getCartItemId(world, spare), ...describeSpare(spare), ...describeStock(left) },
    listMoves: () => listInstallations(world, kind, sizeGb === undefined ? {} : { sizeGb }),
  };
}

function offerRemovedPart(world: World, part: RemovedPart): Offer {
  const choice = { removed: part.label };
  return {
    item: {
      id: getCartItemId(world, choice),
      ...describeSpare(part),
      detail: formatOrigin(world, part),
      isAvailable: true,
      isUsed: true,
    },
    listMoves: () => listInstallations(world, part.kind, choice),
  };
}

function listInstallations(world: World, kind: PartKind, source: SpareChoice): readonly Move[] {
  if (kind === 'cable') return listCableInstallations(world, source);
  return listParts(world)
    .filter((part) => part.kind === kind)
    .map(({ name: part }) => ({
      place: { kind: 'part', part },
      title: t('rack:move.install', { part: formatPortLabel(part, translate) }),
      command: { type: 'installPart', part, ...source },
      perform: (session) => installPart(session, part, source),
    }));
}

/** A cable that is dropped on a port replaces the one that is there. */
function listCableInstallations(world: World, source: SpareChoice): readonly Move[] {
  return rows(world, 'port').map(({ id: port }) => {
    const part = `${port}/cable`;
    const slot = findPart(world, part);
    const isEmpty = slot === undefined || getPartState(world, slot) === 'Absent';
    return {
      place: { kind: 'port', port },
      title: t(`rack:move.${isEmpty ? 'installCable' : 'replaceCable'}`, {
        port: formatPortName(world, port),
      }),
      command: isEmpty ? { type: 'installPart', part, ...source } : { type: 'removePart', part },
      perform: (session) => (isEmpty ? installPart : replaceCable)(session, part, source),
    };
  });
}

function offerDevice(world: World, device: ShelfDevice, catalog: Catalog | undefined): Offer {
  const { model, heightUnits, left } = device;
  const price = catalog?.devices[model]?.price;
  const listMoves = () => {
    // The labs write the names of power sources with a hyphen, as in UPS-A.
    const separator = catalog === undefined && isPowerSource(device) ? '-' : '';
    const name = findFreeDeviceName(world, `${getDeviceNamePrefix(device)}${separator}`);
    const units = Array.from(
      { length: (world.shelf?.units ?? 0) - heightUnits + 1 },
      (_, index) => index + 1,
    );
    return [...new Set(rows(world, 'device').map(({ rack }) => rack))].flatMap((rack) =>
      units.map((unit) =>
        submitting(
          { type: 'placeDevice', model, name, rack, unit },
          {
            place: { kind: 'unit', rack, unit, heightUnits },
            title: t('rack:move.place', { device: name, rack, unit }),
            done: () => t('room:parts.placed', { device: name, rack, unit }),
          },
        ),
      ),
    );
  };
  const caption = localizeEnumValue('model', model, translate);
  const stock = describeStock(left, price);
  return { item: { id: `device:${model}`, picture: { model, heightUnits }, caption, ...stock }, listMoves };
}

function offerCard(world: World, { card, portKind, left }: ShelfCard, price: number | undefined): Offer {
  const listMoves = () =>
    rows(world, 'device').flatMap(({ id, name: device, slots = 0 }) =>
      Array.from({ length: slots }, (_, index) => index + 1).map((slot) =>
        submitting(
          { type: 'fitCard', device, slot, card },
          {
            place: { kind: 'slot', device: id, slot },
            title: t('rack:move.fit', { device, slot }),
            done: () => t('room:parts.fitted', { device, slot }),
          },
        ),
      ),
    );
  const caption = localizeEnumValue('card', card, translate);
  const stock = describeStock(left, price);
  return {
    item: { id: `card:${card}`, picture: { kind: cardKinds[portKind] }, caption, ...stock },
    listMoves,
  };
}

function submitting(
  command: Command,
  { done, ...move }: Pick<Move, 'place' | 'title'> & { readonly done: () => string },
): Move {
  return { ...move, command, perform: (session) => submitWithFeedback(session, command, done) };
}
