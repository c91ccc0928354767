import { expect, it } from 'vitest';
import { cornerPositions, overlapArea, placeBubble } from '../../../src/app/play/coach/place-bubble.ts';

const view = { width: 1366, height: 768 };
const bubble = { width: 288, height: 120 };
const nothing = {
  target: undefined,
  container: undefined,
  menus: [],
  obstacles: [],
  displays: [],
  preferred: [],
};

it('moves the bubble away from a menu that opens beneath it', () => {
  const target = { left: 400, top: 300, width: 80, height: 24 };
  const menu = placeBubble({ ...nothing, target }, bubble, view);
  const place = placeBubble({ ...nothing, target, menus: [menu] }, bubble, view);
  expect(overlapArea(place, menu) + overlapArea(place, target)).toBe(0);
});

it('places the bubble directly above a toolbar that contains the target', () => {
  const toolbar = { left: 0, top: 640, width: 1054, height: 128 };
  const target = { left: 16, top: 728, width: 120, height: 32 };
  expect(placeBubble({ ...nothing, target, obstacles: [toolbar] }, bubble, view)).toMatchObject({
    left: 12,
    top: 508,
  });
});

it.each([500, 0])('keeps a bubble without a target off a display that starts at %i px', (left) => {
  const room = { left: 0, top: 55, width: 1054, height: 713 };
  const obstacles = [
    { left: 0, top: 0, width: view.width, height: 95 },
    { left, top: 95, width: room.width - left, height: 550 },
    { left: 0, top: 645, width: room.width, height: 123 },
  ];
  const place = placeBubble(
    { ...nothing, obstacles, preferred: cornerPositions(room, bubble) },
    bubble,
    view,
  );
  expect(obstacles.map((box) => overlapArea(place, box))).toEqual([0, 0, 0]);
});

it('covers a display instead of the top bar if it must cover something', () => {
  const topBar = { left: 0, top: 0, width: view.width, height: 60 };
  const display = { left: 0, top: 100, width: view.width, height: view.height - 100 };
  const place = placeBubble({ ...nothing, obstacles: [topBar], displays: [display] }, bubble, view);
  expect(overlapArea(place, topBar)).toBe(0);
});

it('keeps the bubble off the pager, even if it must then cover the window that contains the target', () => {
  const container = { left: 0, top: 0, width: 1050, height: 768 };
  const pager = { left: 1050, top: 0, width: 316, height: 768 };
  const target = { left: 900, top: 300, width: 80, height: 24 };
  const place = placeBubble({ ...nothing, target, container, pager }, bubble, view);
  expect(overlapArea(place, pager) + overlapArea(place, target)).toBe(0);
});
