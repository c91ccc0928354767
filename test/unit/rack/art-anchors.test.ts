import { describe, expect, it } from 'vitest';
import { listSlots } from '../../../src/domain/repair/slots.ts';
import { deviceModels } from '../../../src/levels/device-models.ts';
import {
  buildDrawingKey,
  getDeviceDrawing,
  getModelAnchors,
  getModelHeightUnits,
  getRoomFixtureDrawing,
  MODELS_WITH_DRAWINGS,
  ROOM_FIXTURE_NAMES,
} from '../../../src/rack/model/drawings/drawings.ts';
import { serializeSvg } from '../../../src/rack/model/drawings/svg.ts';

const bothSides = ['front', 'rear'] as const;

function drawingOf(model: string, side: 'front' | 'rear') {
  const drawing = getDeviceDrawing(model, side);
  if (drawing === undefined) throw new Error(`${model} has no drawing`);
  return drawing;
}

describe('drawings', () => {
  it.each(Object.entries(deviceModels))(
    '%s has exactly one socket of the correct type for each port',
    (name, model) => {
      const ports = getModelAnchors(name, 'rear')?.ports ?? {};
      const drawn = Object.entries(ports).map(([key, port]) => `${key} ${port.portKind}`);
      expect(drawn.toSorted()).toEqual(model.ports.map((port) => `${port.name} ${port.portKind}`).toSorted());
      expect(getModelHeightUnits(name)).toBe(model.heightUnits);
    },
  );

  it.each(Object.keys(deviceModels))('%s has all anchors within its bounds', (name) => {
    const height = (getModelHeightUnits(name) ?? 0) * 44 - 1;
    for (const side of bothSides) {
      const anchors = getModelAnchors(name, side);
      expect(Object.keys(anchors?.slots ?? {})).toContain('name');
      for (const box of [
        ...Object.values(anchors?.ports ?? {}),
        ...Object.values(anchors?.slots ?? {}),
        ...Object.values(anchors?.hits ?? {}),
      ]) {
        expect(box.x).toBeGreaterThanOrEqual(15);
        expect(box.x + box.width).toBeLessThanOrEqual(465);
        expect(box.y).toBeGreaterThanOrEqual(0);
        expect(box.y + box.height).toBeLessThanOrEqual(height);
      }
    }
  });

  it.each(Object.entries(deviceModels))(
    '%s shows each replaceable part on exactly one side',
    (name, model) => {
      const bays = model.deviceKind === 'storageArray' ? 14 : 0;
      const key = bays > 0 ? buildDrawingKey(name, ['14', '0']) : name;
      const drawn = bothSides.flatMap((side) => Object.keys(getModelAnchors(key, side)?.parts ?? {}));
      const slots = listSlots(model, model.ports, bays).flatMap(({ slot, kind }) =>
        kind === 'cable' ? [] : slot,
      );
      expect(drawn.toSorted()).toEqual(slots.toSorted());
    },
  );

  it('have unique IDs and no unresolved references', () => {
    for (const model of MODELS_WITH_DRAWINGS) {
      for (const side of bothSides) {
        const svg = serializeSvg(drawingOf(model, side));
        const ids = [...svg.matchAll(/\bid="([^"]+)"/g)].map(([, id]) => id);
        const referenced = [...svg.matchAll(/(?:url\(|href=")#([^")]+)/g)].map(([, id]) => id);
        expect(new Set(ids).size, `${model}-${side}`).toBe(ids.length);
        expect(referenced.length).toBeGreaterThan(0);
        expect(
          referenced.filter((id) => !ids.includes(id)),
          `${model}-${side}`,
        ).toEqual([]);
      }
    }
  });

  it('contain no scripts, external links, fonts or invalid numbers', () => {
    const all = MODELS_WITH_DRAWINGS.flatMap((model) => bothSides.map((side) => drawingOf(model, side)));
    for (const svg of [...all, ...ROOM_FIXTURE_NAMES.map(getRoomFixtureDrawing)].map(serializeSvg)) {
      expect(svg).toMatch(/^<svg /);
      expect(svg).not.toMatch(/<script|<text|href="[^#]|<image|font|NaN|undefined/);
    }
  });
});
