import { describe, expect, it } from 'vitest';
import {
  type CartItem,
  containsRect,
  createGestureTracker,
  findPlaceAt,
  type GestureOutput,
  getCenter,
  type HitTestResult,
  hitTest,
  hitTestCart,
  layoutCart,
  layoutRoom,
  listPlaceAreas,
  type Movable,
  type PlaceResult,
} from '#rack/model';
import { createPowerFailureRoom } from '../../perf/room/fixture-rooms.ts';

const drive = { part: 'ARRAY1/bay3' };
const spare = { cartItem: 'drive:72' };
const bay: HitTestResult = { kind: 'part', ...drive, device: 'dev:ARRAY1' };
const item: HitTestResult = { kind: 'cartItem', item: spare.cartItem };
const toBay: PlaceResult = { place: { kind: 'part', ...drive }, ok: true, title: '', note: '' };

function startGesture() {
  const outputs: GestureOutput[] = [];
  const gesture = createGestureTracker('auto', (output) => outputs.push(output));
  /** Presses on `hit`, moves by `distance`, and releases over `place`. */
  const act = (
    hit: HitTestResult,
    distance: number,
    { movable, place }: { movable?: Movable; place?: PlaceResult },
  ) => {
    gesture.send({ type: 'DOWN', hit, at: { x: 0, y: 0 }, plugged: null, movable });
    gesture.send({ type: 'MOVE', hit, at: { x: distance, y: 0 } });
    gesture.send({ type: 'UP', hit, at: { x: distance, y: 0 }, refusal: null, place });
  };
  return { gesture, outputs, act };
}

describe('the gesture for parts', () => {
  it('selects a clicked part, returns one that is dropped nowhere, and removes one that reaches the cart', () => {
    const { outputs, act } = startGesture();
    act(bay, 0, { movable: drive });
    act(bay, 50, { movable: drive });
    act(bay, 50, { movable: drive, place: { ...toBay, place: { kind: 'cart' } } });
    expect(outputs).toEqual([
      { type: 'intent', intent: { type: 'selectPart', ...drive } },
      { type: 'intent', intent: { type: 'move', held: drive, to: { kind: 'cart' } } },
    ]);
  });

  it('removes an adapter that is dragged to the cart by its empty socket', () => {
    const { gesture, outputs } = startGesture();
    const socket: HitTestResult = { kind: 'port', port: 'NODE1/nic1', device: 'dev:NODE1' };
    const overTray = { hit: { kind: 'cart', control: 'tray' }, at: { x: 50, y: 0 } } as const;
    for (const movable of [undefined, { part: socket.port }]) {
      gesture.send({ type: 'DOWN', hit: socket, at: { x: 0, y: 0 }, plugged: null, movable });
      gesture.send({ type: 'MOVE', ...overTray });
      expect(gesture.getHeldPart()).toBeNull();
      gesture.send({ type: 'UP', ...overTray, refusal: null });
    }
    expect(outputs).toEqual([
      { type: 'intent', intent: { type: 'move', held: { part: socket.port }, to: { kind: 'cart' } } },
    ]);
  });

  it('keeps a clicked spare in hand while the user pans or picks an invalid place', () => {
    const { gesture, outputs, act } = startGesture();
    act(item, 0, { movable: spare });
    act(bay, 50, { movable: drive, place: toBay });
    act(bay, 0, { movable: drive, place: { ...toBay, ok: false, note: 'occupied' } });
    expect(gesture.getHeldPart()).toEqual(spare);
    act(bay, 0, { place: toBay });
    expect(gesture.getHeldPart()).toBeNull();
    expect(outputs).toEqual([
      { type: 'refused', note: 'occupied' },
      { type: 'intent', intent: { type: 'move', held: spare, to: toBay.place } },
    ]);
  });
});

describe('places', () => {
  const layout = layoutRoom(createPowerFailureRoom(), 'rear');

  it('can be grabbed by their handles, even with a finger', () => {
    expect(layout.parts.size).toBeGreaterThan(8);
    for (const { name, handle } of layout.parts.values())
      expect(hitTest(layout, handle.x, handle.y, 40, 3)).toMatchObject({ kind: 'part', part: name });
  });

  it('join into one outline for each free span of a rack', () => {
    const places = [1, 2, 3, 7].map((unit) => ({ kind: 'unit', rack: 'B', unit, heightUnits: 2 }) as const);
    expect(listPlaceAreas(layout, places).map(({ height }) => height / 44)).toEqual([4, 2]);
  });

  it('prefer a valid rack position to a nearer invalid one', () => {
    const at = (unit: number, ok: boolean): PlaceResult => ({
      ...toBay,
      ok,
      place: { kind: 'unit', rack: 'B', unit, heightUnits: 2 },
    });
    const { x = 0, unitsBottom = 0 } = layout.racks[1] ?? {};
    const point = { x: x + 300, y: unitsBottom - 50 };
    expect(findPlaceAt(layout, [at(1, false), at(2, true)], point, 5)).toEqual(at(2, true));
    expect(findPlaceAt(layout, [at(1, false), at(3, true)], point, 5)).toEqual(at(1, false));
  });
});

it.each([
  [1046, 620],
  [390, 520],
  [480, 250],
])('every item on the cart can be reached on a canvas of %i by %i pixels', (width, height) => {
  const items = Array.from(
    { length: 17 },
    (_, index): CartItem => ({
      id: `${index}`,
      picture: { kind: 'supply' },
      caption: '',
      detail: '',
      isAvailable: true,
      isUsed: false,
    }),
  );
  const getPage = (page: number) =>
    layoutCart({ title: '', items, acceptsParts: true }, { width, height }, page);
  const pages = Array.from({ length: getPage(0).pageCount }, (_, page) => getPage(page));
  const reached = pages.flatMap((cart) => cart.cells.map((cell) => hitTestCart(cart, getCenter(cell))));
  expect(reached).toEqual(items.map(({ id }) => ({ kind: 'cartItem', item: id })));
  const { area, tray } = getPage(0);
  expect(tray !== null && containsRect(area, tray)).toBe(true);
});
