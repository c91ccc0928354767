import { describe, expect, it } from 'vitest';
import { isBlinking, isLitAtBlinkStep, layoutRoom, listActiveLeds, type RackViewModel } from '#rack/model';
import { createPowerFailureRoom, withFailedSystemDisk } from '../../perf/room/fixture-rooms.ts';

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
    const base = { key: 'x', device: 'dev:X', x: 0, y: 0, r: 1 } as const;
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
    expect(isBlinking({ ...base, state: 'good' })).toBe(false);
  });
});
