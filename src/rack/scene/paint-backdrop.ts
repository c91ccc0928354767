import { type PlacedRack, type RectMm, type RoomLayout, rackDimensions, UNIT_HEIGHT } from '#rack/model';
import { MONO_FONT, SANS_FONT } from './colors.ts';
import { createCpuCanvas } from './cpu-canvas.ts';
import { paintRoomFixture } from './draw-art.ts';

/** The space on a rack's title plate, in mm. A longer title is condensed. */
const TITLE_WIDTH = 216;

type Context = CanvasRenderingContext2D;

/** Fills an area with everything around the racks: the walls, floor, lights and cable tray. */
export function paintWalls(
  context: Context,
  layout: RoomLayout,
  area: RectMm,
  zoom: number,
  isDark: boolean,
): void {
  const floorY = layout.height - rackDimensions.floor - 20;
  paintWall(context, area, floorY);
  if (!isDark) paintLightOnWall(context, layout, area, floorY);
  paintFloor(context, layout, area, floorY);
  for (const rack of layout.racks) paintRackShadow(context, rack, floorY);
  paintTray(context, layout);
  paintLights(context, layout, isDark);
  paintSites(context, layout, area);
  for (const rack of layout.racks) paintReflection(context, rack, zoom);
  if (isDark) paintBlackout(context, layout, area);
  paintVignette(context, area);
}

/** Darkens the room, and switches on an emergency light above each rack. */
function paintBlackout(context: Context, { racks }: RoomLayout, area: RectMm): void {
  context.fillStyle = 'rgba(1,2,6,0.8)';
  context.fillRect(area.x, area.y, area.width, area.height);
  for (const rack of racks) {
    const x = rack.x + rack.width / 2;
    const glow = context.createRadialGradient(x, 20, 20, x, 20, 560);
    glow.addColorStop(0, 'rgba(255,150,50,0.34)');
    glow.addColorStop(1, 'rgba(255,120,30,0)');
    context.fillStyle = glow;
    context.fillRect(x - 560, area.y, 1120, area.height);
    context.fillStyle = '#ffc27a';
    context.fillRect(x - 26, 10, 52, 10);
  }
}

/** Names each site, and separates its room from the previous one with walls that only the cable tray crosses. */
function paintSites(context: Context, { racks }: RoomLayout, area: RectMm): void {
  const { siteGap, trayY } = rackDimensions;
  const wall = { thickness: 14, span: siteGap - 90 };
  context.font = `600 24px ${SANS_FONT}`;
  context.textBaseline = 'middle';
  for (const [index, { site, x, y }] of racks.entries()) {
    if (site === undefined || site === racks[index - 1]?.site) continue;
    context.fillStyle = '#dbe8f2';
    context.fillText(site, x + 76, y - 14, 480);
    if (index === 0) continue;
    const left = x - (siteGap + wall.span) / 2;
    context.fillStyle = '#5d6b77';
    context.fillRect(left, area.y, wall.span, area.height);
    context.fillStyle = '#05070a';
    context.fillRect(left + wall.thickness, area.y, wall.span - 2 * wall.thickness, area.height);
    context.fillStyle = '#2c363e';
    context.fillRect(left - 6, trayY - 16, wall.span + 12, 32);
  }
}

function paintWall(context: Context, area: RectMm, floorY: number): void {
  const wall = context.createLinearGradient(0, 0, 0, floorY);
  wall.addColorStop(0, '#1a232b');
  wall.addColorStop(0.25, '#2a3742');
  wall.addColorStop(0.7, '#222d36');
  wall.addColorStop(1, '#182027');
  context.fillStyle = wall;
  context.fillRect(area.x, area.y, area.width, area.height);
  const seam = 240;
  for (let x = Math.floor(area.x / seam) * seam; x < area.x + area.width; x += seam) {
    context.fillStyle = 'rgba(0,0,0,0.26)';
    context.fillRect(x, area.y, 1.6, floorY - area.y);
    context.fillStyle = 'rgba(255,255,255,0.035)';
    context.fillRect(x + 1.6, area.y, 1.4, floorY - area.y);
  }
}

/** Adds the fading light from the ceiling fixtures. */
function paintLightOnWall(context: Context, layout: RoomLayout, area: RectMm, floorY: number): void {
  for (const rack of layout.racks) {
    const middle = rack.x + rack.width / 2;
    const pool = context.createRadialGradient(middle, 40, 60, middle, 40, 760);
    pool.addColorStop(0, 'rgba(190,222,248,0.30)');
    pool.addColorStop(0.45, 'rgba(176,210,240,0.12)');
    pool.addColorStop(1, 'rgba(170,205,235,0)');
    context.fillStyle = pool;
    context.fillRect(middle - 760, area.y, 1520, floorY - area.y);
    paintLightCone(context, middle, floorY);
  }
}

function paintLightCone(context: Context, middle: number, floorY: number): void {
  const cone = context.createLinearGradient(0, 24, 0, floorY);
  cone.addColorStop(0, 'rgba(200,228,250,0.14)');
  cone.addColorStop(0.5, 'rgba(180,212,240,0.05)');
  cone.addColorStop(1, 'rgba(170,205,235,0.03)');
  context.fillStyle = cone;
  for (const spread of [0, 34, 70, 108]) {
    context.globalAlpha = 0.5;
    context.beginPath();
    context.moveTo(middle - 222, 26);
    context.lineTo(middle + 222, 26);
    context.lineTo(middle + 350 + spread, floorY);
    context.lineTo(middle - 350 - spread, floorY);
    context.fill();
  }
  context.globalAlpha = 1;
}

function paintFloor(context: Context, layout: RoomLayout, area: RectMm, floorY: number): void {
  const bottom = Math.max(area.y + area.height, floorY + 1);
  const floor = context.createLinearGradient(0, floorY, 0, layout.height + 60);
  floor.addColorStop(0, '#303c46');
  floor.addColorStop(0.4, '#212a32');
  floor.addColorStop(1, '#131920');
  context.fillStyle = floor;
  context.fillRect(area.x, floorY, area.width, bottom - floorY);
  const middle = layout.width / 2;
  context.lineWidth = 1.2;
  context.strokeStyle = 'rgba(165,200,225,0.12)';
  context.beginPath();
  for (let index = -16; index <= 16; index += 1) {
    context.moveTo(middle + index * 118, floorY);
    context.lineTo(middle + index * 118 * 2.1, floorY + 240);
  }
  for (const depth of [10, 24, 44, 72, 112, 168]) {
    context.moveTo(area.x, floorY + depth);
    context.lineTo(area.x + area.width, floorY + depth);
  }
  context.stroke();
  context.fillStyle = 'rgba(0,0,0,0.45)';
  context.fillRect(area.x, floorY - 5, area.width, 5);
  context.fillStyle = 'rgba(200,225,245,0.16)';
  context.fillRect(area.x, floorY - 6.2, area.width, 1.2);
}

/** Paints the overhead tray that carries cables between racks. */
function paintTray(context: Context, layout: RoomLayout): void {
  const first = layout.racks[0];
  const last = layout.racks.at(-1);
  if (first === undefined || last === undefined || first === last) return;
  context.fillStyle = '#2c363e';
  for (let x = first.x + 60; x < last.x + last.width; x += 320)
    context.fillRect(x, -2000, 4, 2000 + rackDimensions.trayY - 10);
  context.save();
  context.beginPath();
  context.rect(first.x + 6, 0, last.x + last.width - first.x - 12, 200);
  context.clip();
  for (let x = first.x + 6; x < last.x + last.width; x += 80)
    paintRoomFixture(context, 'cable-tray', x, rackDimensions.trayY - 12);
  context.restore();
}

function paintLights(context: Context, layout: RoomLayout, isDark: boolean): void {
  for (const rack of layout.racks) {
    const x = rack.x + rack.width / 2;
    const halo = context.createRadialGradient(x, 20, 20, x, 20, 340);
    halo.addColorStop(0, 'rgba(215,238,255,0.34)');
    halo.addColorStop(1, 'rgba(215,238,255,0)');
    context.fillStyle = halo;
    if (!isDark) context.fillRect(x - 340, -60, 680, 260);
    paintRoomFixture(context, 'ceiling-light', x - 230, 4);
  }
}

function paintRackShadow(context: Context, rack: PlacedRack, floorY: number): void {
  const foot = rack.y + rack.height;
  context.save();
  context.translate(rack.x + rack.width / 2, foot + 4);
  context.scale(1, 0.075);
  const shadow = context.createRadialGradient(0, 0, rack.width * 0.2, 0, 0, rack.width * 0.62);
  shadow.addColorStop(0, 'rgba(0,0,0,0.8)');
  shadow.addColorStop(1, 'rgba(0,0,0,0)');
  context.fillStyle = shadow;
  context.fillRect(-rack.width, -rack.width, rack.width * 2, rack.width * 2);
  context.restore();
  const cast = context.createLinearGradient(rack.x + rack.width, 0, rack.x + rack.width + 46, 0);
  cast.addColorStop(0, 'rgba(0,0,0,0.42)');
  cast.addColorStop(1, 'rgba(0,0,0,0)');
  context.fillStyle = cast;
  context.fillRect(rack.x + rack.width, rack.y + 10, 46, floorY - rack.y - 10);
}

export function paintRack(context: Context, rack: PlacedRack, title: string, zoom: number): void {
  // Otherwise the wall would show through the antialiased seams between the units.
  context.fillStyle = '#0b0f13';
  context.fillRect(rack.x, rack.unitsTop - 1, rack.width, rack.units * UNIT_HEIGHT + 2);
  for (let index = 0; index < rack.units; index += 1)
    paintRoomFixture(context, 'rack-unit', rack.x, rack.unitsTop + index * UNIT_HEIGHT);
  paintRoomFixture(context, 'rack-top', rack.x, rack.y);
  paintRoomFixture(context, 'rack-base', rack.x, rack.unitsBottom);
  const inner = context.createLinearGradient(0, rack.unitsTop, 0, rack.unitsTop + 60);
  inner.addColorStop(0, 'rgba(0,0,0,0.7)');
  inner.addColorStop(1, 'rgba(0,0,0,0)');
  context.fillStyle = inner;
  context.fillRect(rack.x + 90, rack.unitsTop, rack.width - 180, 60);
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  context.fillStyle = '#e3ecf2';
  context.font = `600 16px ${MONO_FONT}`;
  context.fillText(title, rack.x + rack.width / 2, rack.y + 20, TITLE_WIDTH);
  paintUnitNumbers(context, rack, zoom);
  paintRackLighting(context, rack);
}

/** Paints the unit numbers on the outer frame, where cables cannot cover them. */
function paintUnitNumbers(context: Context, rack: PlacedRack, zoom: number): void {
  if (zoom * 9.6 < 5) return;
  context.font = `600 9.6px ${MONO_FONT}`;
  context.fillStyle = 'rgba(238,245,250,0.85)';
  for (let unit = 1; unit <= rack.units; unit += 1) {
    const y = rack.unitsBottom - (unit - 0.5) * UNIT_HEIGHT;
    context.fillText(String(unit), rack.x + 8, y);
    context.fillText(String(unit), rack.x + rack.width - 8, y);
  }
}

/** Adds overhead lighting to a rack, fading toward the floor. */
function paintRackLighting(context: Context, rack: PlacedRack): void {
  const light = context.createLinearGradient(0, rack.y, 0, rack.y + rack.height);
  light.addColorStop(0, 'rgba(215,235,255,0.14)');
  light.addColorStop(0.35, 'rgba(215,235,255,0.04)');
  light.addColorStop(0.6, 'rgba(0,0,0,0.02)');
  light.addColorStop(1, 'rgba(0,0,0,0.18)');
  context.globalCompositeOperation = 'source-atop';
  context.fillStyle = light;
  context.fillRect(rack.x, rack.y, rack.width, rack.height);
}

/**
 * Paints the rack's fading reflection on the floor. The base is redrawn on a small separate canvas, because
 * reading it back from the main canvas would force the browser to flush all pending drawing.
 */
function paintReflection(context: Context, rack: PlacedRack, zoom: number): void {
  const depth = 70;
  const mirror = createCpuCanvas(Math.ceil(rack.width * zoom), Math.ceil(depth * zoom));
  if (mirror.context === null) return;
  const foot = rack.y + rack.height;
  mirror.context.setTransform(zoom, 0, 0, -zoom, -rack.x * zoom, foot * zoom);
  paintRoomFixture(mirror.context, 'rack-unit', rack.x, rack.unitsBottom - UNIT_HEIGHT);
  paintRoomFixture(mirror.context, 'rack-base', rack.x, rack.unitsBottom);
  const fade = mirror.context.createLinearGradient(0, foot, 0, foot - depth);
  fade.addColorStop(0, 'rgba(0,0,0,0.24)');
  fade.addColorStop(0.5, 'rgba(0,0,0,0.08)');
  fade.addColorStop(1, 'rgba(0,0,0,0)');
  mirror.context.globalCompositeOperation = 'destination-in';
  mirror.context.fillStyle = fade;
  mirror.context.fillRect(rack.x, foot - depth, rack.width, depth);
  context.drawImage(mirror.canvas, rack.x, foot, mirror.canvas.width / zoom, mirror.canvas.height / zoom);
}

function paintVignette(context: Context, { x, y, width, height }: RectMm): void {
  const [cx, cy] = [x + width / 2, y + height * 0.45];
  const shade = context.createRadialGradient(
    cx,
    cy,
    Math.min(width, height) * 0.5,
    cx,
    cy,
    Math.hypot(width, height) * 0.6,
  );
  shade.addColorStop(0, 'rgba(0,0,0,0)');
  shade.addColorStop(1, 'rgba(0,0,0,0.34)');
  context.fillStyle = shade;
  context.fillRect(x, y, width, height);
}
