import {
  getDeviceDrawing,
  getRoomFixtureDrawing,
  MODELS_WITH_DRAWINGS,
  ROOM_FIXTURE_NAMES,
} from '../../../src/rack/model/drawings/drawings.ts';
import { type SvgDrawing, serializeSvg } from '../../../src/rack/model/drawings/svg.ts';
import { compileDrawing } from '../../../src/rack/scene/drawing-painter.ts';

/**
 * The mean channel difference (0 to 255) between a drawing's canvas rendering and the browser's SVG
 * rendering.
 */
export interface DrawingCheck {
  readonly name: string;
  readonly difference: number;
}

declare global {
  interface Window {
    /** Renders every drawing with both methods at the given zoom and compares the results. */
    checkDrawings?: (zoom: number) => Promise<readonly DrawingCheck[]>;
  }
}

window.checkDrawings = (zoom) => {
  const drawings = new Map<string, SvgDrawing>(
    ROOM_FIXTURE_NAMES.map((name) => [name, getRoomFixtureDrawing(name)]),
  );
  for (const model of [...MODELS_WITH_DRAWINGS, 'server-2u-pci_nic2_hba1_scsi1'])
    for (const side of ['front', 'rear'] as const) {
      const drawing = getDeviceDrawing(model, side);
      if (drawing !== undefined) drawings.set(`${model}-${side}`, drawing);
    }
  return Promise.all(
    [...drawings].map(async ([name, drawing]) => ({
      name,
      difference: await measureDifference(drawing, zoom),
    })),
  );
};

async function measureDifference(drawing: SvgDrawing, zoom: number): Promise<number> {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(serializeSvg(drawing))}`;
  await image.decode();
  const size = { width: Math.floor(image.width * zoom), height: Math.floor(image.height * zoom) };
  const expected = renderPixels(size, zoom, (context) => context.drawImage(image, 0, 0));
  const actual = renderPixels(size, zoom, compileDrawing(drawing));
  let sum = 0;
  actual.forEach((value, index) => {
    sum += Math.abs(value - (expected[index] ?? 0));
  });
  return sum / actual.length;
}

function renderPixels(
  { width, height }: { readonly width: number; readonly height: number },
  zoom: number,
  paint: (context: CanvasRenderingContext2D) => void,
): Uint8ClampedArray {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null) throw new Error('no 2d context');
  context.scale(zoom, zoom);
  paint(context);
  return context.getImageData(0, 0, width, height).data;
}
