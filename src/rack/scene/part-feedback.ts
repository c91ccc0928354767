import {
  type CartLayout,
  getPlaceArea,
  listPlaceAreas,
  type Movable,
  type PlaceResult,
  type Point,
  type RectMm,
} from '#rack/model';
import { DEPTH } from './depths.ts';
import type { Feedback } from './gesture-feedback.ts';
import { getOutlineSprite } from './outline-sprite.ts';
import { getCartItemArt, getPartArt, scaleArt } from './part-art.ts';
import type { RoomState } from './room-sprites.ts';
import type { Sprite } from './sprite-layer.ts';
import type { Art } from './texture-cache.ts';
import { getPlaceTooltip } from './tooltips.ts';

/** A part or cart item in the user's hand. */
export interface Hand {
  readonly held: Movable;
  readonly places: readonly PlaceResult[];
  /** The place under the pointer. */
  readonly aim: PlaceResult | undefined;
  /** In CSS pixels. Null while a finger is lifted. */
  readonly pointer: Point | null;
  /** The room's zoom in CSS pixels per mm. */
  readonly zoom: number;
}

/** A held part stays recognizable in the whole-room view. In CSS pixels. */
const MIN_HELD_WIDTH = 44;

/** Outlines the valid places, explains the one under the pointer, and lets the held part follow the pointer. */
export function getPartFeedback(hand: Hand, cart: CartLayout | null, state: RoomState): Feedback {
  const { held, places, aim } = hand;
  const valid = places.flatMap(({ ok, place }) => (ok ? place : []));
  const outlineAim = (area: RectMm | null | undefined) =>
    area == null ? [] : [getOutlineSprite('aim', area, aim?.ok === true ? 'legal' : 'illegal', 2.8)];
  const tray = cart?.tray != null && valid.some(({ kind }) => kind === 'cart') ? [cart.tray] : [];
  const outline = (area: RectMm, index: number) => getOutlineSprite(String(index), area, 'legal', 1.6);
  const cell = cart?.cells.find(({ item }) => 'cartItem' in held && item.id === held.cartItem);
  return {
    sprites: [
      ...listPlaceAreas(state.layout, valid).map(outline),
      ...outlineAim(aim && getPlaceArea(state.layout, aim.place)),
    ],
    hudSprites: [
      ...tray.map(outline),
      ...outlineAim(aim?.place.kind === 'cart' ? cart?.tray : null),
      ...(cell === undefined ? [] : [getOutlineSprite('held item', cell, 'hover', 1.2)]),
      ...listHeldSprites(hand, state),
    ],
    tooltip: aim === undefined ? [] : getPlaceTooltip(aim),
    cursor: 'grabbing',
  };
}

function listHeldSprites({ held, pointer, zoom }: Hand, state: RoomState): readonly Sprite[] {
  const art = findArt(held, state);
  if (art === undefined || pointer === null) return [];
  // Rounding limits the number of textures that a zoom creates.
  const scale = Math.round(Math.max(zoom, MIN_HELD_WIDTH / art.bounds.width) * 10) / 10;
  const angle = art.bounds.width > 200 ? -1 : -6;
  return [{ id: 'held', ...pointer, angle, depth: DEPTH.held, art: scaleArt(art, scale) }];
}

function findArt(held: Movable, { viewModel, layout }: RoomState): Art | undefined {
  if ('cartItem' in held) {
    const item = viewModel.cart?.items.find(({ id }) => id === held.cartItem);
    return item && getCartItemArt(item);
  }
  for (const device of viewModel.devices)
    for (const part of device.parts)
      if (part.name === held.part) return getPartArt(device, layout.side, part.slot, part);
  return undefined;
}
