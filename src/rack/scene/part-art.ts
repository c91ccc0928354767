import {
  type CartItem,
  type DrawableDevice,
  getDeviceAnchors,
  getDeviceDrawingKey,
  inflateRect,
  type PartKind,
  type RackSide,
  type Size,
  UNIT_HEIGHT,
} from '#rack/model';
import { MONO_FONT } from './colors.ts';
import { paintDeviceDrawing, paintPartDrawing } from './draw-art.ts';
import { paintCable, paintPlug } from './paint-cable.ts';
import type { Art } from './texture-cache.ts';

/** The space for a part's shadow, in mm. */
const SHADOW = 2;

const centered = ({ width, height }: Size) => ({ x: -width / 2, y: -height / 2, width, height });

/** Returns the part in a device's slot, centered on the origin. A drive shows its size. */
export function getPartArt(
  device: DrawableDevice,
  side: RackSide,
  slot: string,
  { sizeGb, isDimmed = false }: { readonly sizeGb?: number | undefined; readonly isDimmed?: boolean },
): Art {
  const area = getDeviceAnchors(device, side).parts[slot] ?? { x: 0, y: 0, width: 1, height: 1 };
  const box = centered(area);
  return {
    key: ['part', getDeviceDrawingKey(device), slot, sizeGb, isDimmed].join(),
    bounds: inflateRect(box, SHADOW),
    paint(context) {
      paintPartDrawing(context, device, side, slot, box.x - area.x, box.y - area.y);
      if (sizeGb !== undefined) {
        context.font = `500 10px ${MONO_FONT}`;
        context.textAlign = 'center';
        context.fillStyle = '#c5d3dd';
        context.fillText(`${sizeGb} GB`, 0, 6, box.width - 11);
      }
      if (!isDimmed) return;
      context.fillStyle = 'rgba(4,7,10,0.42)';
      context.fillRect(box.x, box.y, box.width, box.height);
    },
  };
}

const server = { model: 'server-2u', heightUnits: 2 };
const array = { model: 'storage-array', heightUnits: 3 };

/** Where to find the drawing for each kind of spare. */
const samples: Readonly<Record<Exclude<PartKind, 'cable'>, readonly [DrawableDevice, RackSide, string]>> = {
  drive: [{ ...array, bayCount: 1 }, 'front', 'bay1'],
  supply: [server, 'rear', 'psu1'],
  controller: [array, 'rear', 'controllerA'],
  battery: [array, 'rear', 'battery'],
  networkCard: [{ model: 'server-2u-pci', heightUnits: 2, slots: ['nic2'] }, 'rear', 'nic2'],
  hba: [server, 'rear', 'hba1'],
  scsiCard: [{ model: 'server-2u-pci', heightUnits: 2, slots: ['scsi1'] }, 'rear', 'scsi1'],
};

const COIL = Array.from({ length: 56 }, (_, step) => ({
  x: (22 + step / 6) * Math.sin(step / 4) - 4,
  y: (12 + step / 8) * -Math.cos(step / 4),
}));

const coiledCable: Art = {
  key: 'coiled cable',
  bounds: centered({ width: 84, height: 54 }),
  paint(context) {
    const { x, y } = COIL.at(-1) ?? { x: 0, y: 0 };
    paintCable(context, 'lan', COIL, COIL, false);
    paintPlug(context, { cx: x, cy: y, width: 22, height: 18 }, 'lan');
  },
};

/** Returns the picture of an item on the cart, centered on the origin. */
export function getCartItemArt({ picture }: CartItem): Art {
  if ('model' in picture) {
    const bounds = centered({ width: 480, height: picture.heightUnits * UNIT_HEIGHT });
    const paint = (context: CanvasRenderingContext2D) =>
      paintDeviceDrawing(context, picture, 'rear', bounds.x, bounds.y);
    return { key: `model ${picture.model}`, bounds, paint };
  }
  return picture.kind === 'cable' ? coiledCable : getPartArt(...samples[picture.kind], picture);
}

/** Returns art at a different size. */
export function scaleArt({ key, bounds, paint }: Art, scale: number): Art {
  return {
    key: `${key} x${scale}`,
    bounds: {
      x: bounds.x * scale,
      y: bounds.y * scale,
      width: bounds.width * scale,
      height: bounds.height * scale,
    },
    paint(context, zoom) {
      context.scale(scale, scale);
      paint(context, zoom * scale);
    },
  };
}
