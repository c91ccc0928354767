import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  canvasToRoom,
  clampViewport,
  fitRoom,
  hasBlinkingLeds,
  interpolateViewport,
  isLitAtBlinkStep,
  layoutRoom,
  listActiveLeds,
  MAX_ZOOM,
  type RackViewModel,
  roomToCanvas,
  zoomAtPoint,
} from '../../../src/rack/model/index.ts';
import { createPowerFailureRoom, withFailedSystemDisk } from '../../perf/room/fixture-rooms.ts';

const room = { width: 1400, height: 1100 };
const sizes = fc.record({
  width: fc.integer({ min: 200, max: 3000 }),
  height: fc.integer({ min: 200, max: 2000 }),
});

describe('viewport', () => {
  it('converts between canvas and room coordinates', () => {
    const view = fitRoom(room, { width: 1100, height: 846 });
    const roomPoint = canvasToRoom(view, { x: 300, y: 200 });
    const back = roomToCanvas(view, roomPoint);
    expect(back.x).toBeCloseTo(300);
    expect(back.y).toBeCloseTo(200);
  });

  it('keeps the room visible and the zoom within limits for any wheel input', () => {
    fc.assert(
      fc.property(
        sizes,
        fc.array(fc.tuple(fc.double({ min: 0.2, max: 5, noNaN: true }), fc.nat(3000), fc.nat(2000)), {
          maxLength: 12,
        }),
        (canvas, turns) => {
          let view = fitRoom(room, canvas);
          const minZoom = view.zoom;
          for (const [factor, x, y] of turns)
            view = zoomAtPoint(view, factor, { x, y }, room, canvas, MAX_ZOOM);
          expect(view.zoom).toBeGreaterThanOrEqual(minZoom - 1e-9);
          expect(view.zoom).toBeLessThanOrEqual(Math.max(MAX_ZOOM, minZoom) + 1e-9);
          // The scaled canvas-sized image of the room must still cover the canvas.
          const fit = fitRoom(room, canvas);
          const scale = view.zoom / fit.zoom;
          const left = view.x - fit.x * scale;
          expect(left).toBeLessThanOrEqual(0.5);
          expect(left + canvas.width * scale).toBeGreaterThanOrEqual(canvas.width - 0.5);
          expect(clampViewport(view, room, canvas, MAX_ZOOM)).toEqual(view);
        },
      ),
    );
  });

  it('keeps the point under the pointer fixed while zooming', () => {
    fc.assert(
      fc.property(
        sizes,
        fc.double({ min: 1, max: 3, noNaN: true }),
        fc.double({ min: 0, max: 1, noNaN: true }),
        fc.double({ min: 0, max: 1, noNaN: true }),
        (canvas, factor, across, down) => {
          const at = { x: canvas.width * across, y: canvas.height * down };
          const before = fitRoom(room, canvas);
          const after = zoomAtPoint(before, factor, at, room, canvas, MAX_ZOOM * 2);
          const moved = roomToCanvas(after, canvasToRoom(before, at));
          expect(Math.abs(moved.x - at.x)).toBeLessThanOrEqual(1);
          expect(Math.abs(moved.y - at.y)).toBeLessThanOrEqual(1);
        },
      ),
    );
  });

  it('interpolates from the start view to the target view', () => {
    const from = { zoom: 0.5, x: 10, y: 20 };
    const to = { zoom: 3, x: -400, y: -900 };
    expect(interpolateViewport(from, to, 0)).toEqual(from);
    const end = interpolateViewport(from, to, 1);
    expect(end.zoom).toBeCloseTo(3);
    expect(end.x).toBeCloseTo(-400);
  });
});

describe('LEDs', () => {
  it('are off on a server without power, except for the status LED', () => {
    const model = createPowerFailureRoom();
    const leds = listActiveLeds(model, layoutRoom(model, 'rear'));
    const ofNode1 = leds.filter((led) => led.key.startsWith('dev:NODE1#'));
    expect(ofNode1.map((led) => [led.key, led.state])).toEqual([['dev:NODE1#status', 'fault']]);
  });

  it('show a link only if both ends of the cable have power', () => {
    const model = createPowerFailureRoom();
    const keys = listActiveLeds(model, layoutRoom(model, 'rear')).map((led) => led.key);
    expect(keys).toContain('dev:NODE2#link-nic1');
    expect(keys).toContain('dev:LAN-SW1#link-2');
    expect(keys).not.toContain('dev:LAN-SW1#link-1');
    expect(keys).not.toContain('dev:NODE2#link-nic2');
  });

  it('show a failed system disk in amber even if the server is off, and a healthy disk only while it is on', () => {
    const diskLeds = (room: RackViewModel) =>
      listActiveLeds(room, layoutRoom(room, 'front')).flatMap(({ key, state }) =>
        key.endsWith('#systemDisk') ? [[key, state]] : [],
      );
    const model = createPowerFailureRoom();
    expect(diskLeds(model)).toContainEqual(['dev:NODE2#systemDisk', 'good']);
    expect(diskLeds(model).map(([key]) => key)).not.toContain('dev:NODE1#systemDisk');
    const off = (room: RackViewModel): RackViewModel => ({
      ...room,
      devices: room.devices.map((device) => ({ ...device, status: 'off', led: 'off' })),
    });
    expect(diskLeds(off(withFailedSystemDisk(model, 'NODE2')))).toEqual([
      ['dev:NODE2#systemDisk', 'warning'],
    ]);
  });

  it('blink twice and pause for a fault, and stay lit for a link', () => {
    const base = { key: 'x', x: 0, y: 0, r: 1 };
    const fault = Array.from({ length: 12 }, (_, step) =>
      isLitAtBlinkStep({ ...base, state: 'fault' }, step),
    );
    expect(fault).toEqual([true, false, true, false, false, false, true, false, true, false, false, false]);
    expect(
      Array.from({ length: 12 }, (_, step) => isLitAtBlinkStep({ ...base, state: 'good' }, step)).every(
        Boolean,
      ),
    ).toBe(true);
    const activity = Array.from({ length: 40 }, (_, step) =>
      isLitAtBlinkStep({ ...base, state: 'activity' }, step),
    );
    expect(new Set(activity).size).toBe(2);
    expect(hasBlinkingLeds([{ ...base, state: 'good' }])).toBe(false);
  });
});
