import { describe, expect, it, vi } from 'vitest';
import {
  createGestureTracker,
  type GestureOutput,
  getPowerHoldProgress,
  type HitTestResult,
  type PluggedEnd,
  POWER_BUTTON_HOLD_MS,
  type PortId,
} from '../../../src/rack/model/index.ts';

const port = (id: PortId): HitTestResult => ({ kind: 'port', port: id, device: 'dev:X' });
const background: HitTestResult = { kind: 'background' };
const plugged: PluggedEnd = { cable: 'cable:1', cableKind: 'lan', otherPort: 'SW/1' };

function createPointerDriver() {
  const outputs: GestureOutput[] = [];
  const gesture = createGestureTracker('auto', (output) => outputs.push(output));
  const at = (x: number) => ({ x, y: 0 });
  return {
    gesture,
    intents: () => outputs.flatMap((output) => (output.type === 'intent' ? [output.intent] : [])),
    said: outputs,
    down: (hit: HitTestResult, x = 0, end: PluggedEnd | null = null) =>
      gesture.send({ type: 'DOWN', hit, at: at(x), plugged: end }),
    move: (hit: HitTestResult, x: number) => gesture.send({ type: 'MOVE', hit, at: at(x) }),
    up: (hit: HitTestResult, x = 0, refusal: string | null = null) =>
      gesture.send({ type: 'UP', hit, at: at(x), refusal }),
  };
}

describe('wiring gesture', () => {
  it('connects by dragging', () => {
    const { down, move, up, intents } = createPointerDriver();
    down(port('A/1'));
    move(background, 50);
    up(port('B/1'), 100);
    expect(intents()).toEqual([{ type: 'connect', from: 'A/1', to: 'B/1', cableKind: 'auto' }]);
  });

  it('connects with two clicks, using the selected cable type', () => {
    const { gesture, down, up, intents } = createPointerDriver();
    gesture.send({ type: 'SHELF', cable: 'crossover' });
    down(port('A/1'));
    up(port('A/1'));
    expect(gesture.isHoldingCable()).toBe(true);
    down(port('B/1'));
    up(port('B/1'));
    expect(gesture.isHoldingCable()).toBe(false);
    expect(intents()).toEqual([{ type: 'connect', from: 'A/1', to: 'B/1', cableKind: 'crossover' }]);
  });

  it('unplugs a cable that is dropped on the background', () => {
    const { down, move, up, intents } = createPointerDriver();
    down(port('A/1'), 0, plugged);
    move(background, 40);
    up(background, 60);
    expect(intents()).toEqual([{ type: 'disconnect', cable: 'cable:1', port: 'A/1' }]);
  });

  it('moves one end of a cable to another port', () => {
    const { down, move, up, intents } = createPointerDriver();
    down(port('A/1'), 0, plugged);
    move(port('B/1'), 40);
    up(port('B/1'), 60);
    expect(intents()).toEqual([
      { type: 'disconnect', cable: 'cable:1', port: 'A/1' },
      { type: 'connect', from: 'SW/1', to: 'B/1', cableKind: 'lan' },
    ]);
  });

  it('changes nothing if a plug is returned to its port', () => {
    const { gesture, down, move, up, intents } = createPointerDriver();
    down(port('A/1'), 0, plugged);
    move(background, 40);
    up(port('A/1'), 2);
    expect(intents()).toEqual([]);
    expect(gesture.isHoldingCable()).toBe(false);
  });

  it('submits a rejected connection so that it is logged, and keeps holding the cable', () => {
    const { gesture, down, up, said: outputs } = createPointerDriver();
    down(port('A/1'));
    up(port('A/1'));
    down(port('B/1'));
    up(port('B/1'), 0, 'occupied');
    expect(outputs).toEqual([
      { type: 'intent', intent: { type: 'connect', from: 'A/1', to: 'B/1', cableKind: 'auto' } },
    ]);
    expect(gesture.isHoldingCable()).toBe(true);
  });

  it('leaves a cable connected and reports the reason if the new port rejects it', () => {
    const { down, move, up, intents, said: outputs } = createPointerDriver();
    down(port('A/1'), 0, plugged);
    move(port('B/1'), 40);
    up(port('B/1'), 60, 'occupied');
    expect(intents()).toEqual([]);
    expect(outputs).toEqual([{ type: 'refused', note: 'occupied' }]);
  });

  it('cancels on Escape', () => {
    const { gesture, down, move, intents } = createPointerDriver();
    down(port('A/1'), 0, plugged);
    move(background, 40);
    gesture.send({ type: 'CANCEL' });
    expect(gesture.isHoldingCable()).toBe(false);
    expect(gesture.context().lifted).toBeNull();
    expect(intents()).toEqual([]);
  });

  it('activates the target unless the pointer moves away before release', () => {
    const { down, move, up, intents } = createPointerDriver();
    const console: HitTestResult = { kind: 'console', device: 'dev:N' };
    const power: HitTestResult = { kind: 'power', device: 'dev:N' };
    down(console);
    up(console);
    down(power);
    up(background, 3);
    down(power);
    move(power, 30);
    up(power, 30);
    down(background);
    up(background);
    expect(intents()).toEqual([
      { type: 'openConsole', device: 'dev:N' },
      { type: 'select', device: null },
    ]);
  });

  it('pans whether or not a cable is being held', () => {
    const { gesture, down, move, up } = createPointerDriver();
    down(background);
    move(background, 20);
    expect(gesture.isPanning()).toBe(true);
    up(background, 20);
    down(port('A/1'));
    up(port('A/1'));
    down(background);
    move(background, 20);
    expect(gesture.isPanning()).toBe(true);
    up(background, 20);
    expect(gesture.isHoldingCable()).toBe(true);
  });
});

describe('power button and disk bay', () => {
  const power: HitTestResult = { kind: 'power', device: 'dev:X' };

  it('treats a click as a press and triggers a hold after four seconds, before release', () => {
    vi.useFakeTimers();
    const { down, up, intents } = createPointerDriver();
    down(power);
    vi.advanceTimersByTime(3_900);
    up(power);
    expect(intents()).toEqual([{ type: 'pressPower', device: 'dev:X' }]);
    down(power);
    vi.advanceTimersByTime(4_000);
    expect(intents().at(-1)).toEqual({ type: 'holdPower', device: 'dev:X' });
    up(power);
    expect(intents()).toHaveLength(2);
    vi.useRealTimers();
  });

  it('reports progress until the hold is triggered', () => {
    vi.useFakeTimers();
    const { down, up, gesture } = createPointerDriver();
    down({ kind: 'device', device: 'dev:X' });
    expect(gesture.isHoldingPower()).toBe(false);
    up({ kind: 'device', device: 'dev:X' });
    down(power);
    expect(gesture.isHoldingPower()).toBe(true);
    vi.advanceTimersByTime(POWER_BUTTON_HOLD_MS);
    expect(gesture.isHoldingPower()).toBe(false);
    vi.useRealTimers();
    expect([0, 1_000, 3_000, 9_000].map((heldMs) => getPowerHoldProgress(heldMs, false))).toEqual([
      0, 0.25, 0.75, 1,
    ]);
    expect([900, 1_900, 3_990].map((heldMs) => getPowerHoldProgress(heldMs, true))).toEqual([0, 0.25, 0.75]);
  });

  it('replaces a failed system disk on click', () => {
    const { down, up, intents } = createPointerDriver();
    down({ kind: 'systemDisk', device: 'dev:X' });
    up({ kind: 'systemDisk', device: 'dev:X' });
    expect(intents()).toEqual([{ type: 'replaceDisk', device: 'dev:X' }]);
  });

  it('does not trigger a hold if the pointer moves away or is on another target', () => {
    vi.useFakeTimers();
    const { down, move, up, intents } = createPointerDriver();
    down(power);
    move(background, 50);
    vi.advanceTimersByTime(5_000);
    up(background, 50);
    down({ kind: 'device', device: 'dev:X' });
    vi.advanceTimersByTime(5_000);
    up({ kind: 'device', device: 'dev:X' });
    expect(intents()).toEqual([{ type: 'select', device: 'dev:X' }]);
    vi.useRealTimers();
  });
});
