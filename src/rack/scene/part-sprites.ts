import { type DeviceView, getCenter, type RectMm, type RoomLayout } from '#rack/model';
import { SANS_FONT } from './colors.ts';
import { DEPTH } from './depths.ts';
import { getPartArt } from './part-art.ts';
import type { Sprite, Transition } from './sprite-layer.ts';

/** A part that is out of its slot is closer to the viewer, and therefore larger and lower. */
const PULLED = { scale: 1.25, drop: 16 };

/** Slides in, overshoots slightly, and latches. */
const slideIn: Transition = ({ scale, y }) => ({
  scale: { from: scale * PULLED.scale, to: scale },
  y: { from: y + PULLED.drop, to: y },
  duration: 450,
  ease: 'Back.easeOut',
});

const slideOut: Transition = ({ scale, y }) => ({
  scale: scale * PULLED.scale,
  y: y + PULLED.drop,
  alpha: { value: 0, ease: 'Expo.easeIn' },
  duration: 450,
  ease: 'Cubic.easeOut',
});

/** Lists a device's visible parts and their tags. `lifted` names a part that the user is holding. */
export function listPartSprites(
  device: DeviceView,
  { parts, side }: RoomLayout,
  lifted: string | null,
  tagText: string,
): readonly Sprite[] {
  return device.parts.flatMap(({ name, slot, isPresent, isTagged, sizeGb }) => {
    const area = parts.get(name);
    if (area === undefined || !isPresent || name === lifted) return [];
    const art = getPartArt(device, side, slot, { sizeGb, isDimmed: !device.powered });
    const part = {
      id: `part ${name}`,
      ...getCenter(area),
      depth: DEPTH.part,
      art,
      enter: slideIn,
      exit: slideOut,
    };
    return isTagged ? [part, getTagSprite(name, area, tagText)] : [part];
  });
}

/** Returns the paper tag that a colleague has tied to a part. */
function getTagSprite(name: string, { x, y, width, height }: RectMm, caption: string): Sprite {
  const paint = (context: CanvasRenderingContext2D) => {
    context.rotate(-0.14);
    context.fillStyle = '#ffe27a';
    context.strokeStyle = '#5c4a0c';
    context.roundRect(-22, -6.5, 44, 13, [6, 1.5, 1.5, 6]);
    context.fill();
    context.stroke();
    context.font = `600 9px ${SANS_FONT}`;
    context.textAlign = 'center';
    context.fillStyle = '#241c00';
    context.fillText(caption, 1, 3.2, 38);
  };
  const art = { key: `tag ${caption}`, bounds: { x: -25, y: -11, width: 50, height: 22 }, paint };
  return {
    id: `tag ${name}`,
    x: x + Math.min(width / 2, 26),
    y: y + height - 6,
    depth: DEPTH.looseCable,
    art,
  };
}
