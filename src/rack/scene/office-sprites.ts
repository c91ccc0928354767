import {
  type DeskState,
  inflateRect,
  type OfficeLayout,
  type OfficeView,
  type RectMm,
  sampleDesks,
} from '#rack/model';
import { SANS_FONT } from './colors.ts';
import { DEPTH } from './depths.ts';
import type { Sprite, Transition } from './sprite-layer.ts';

type Context = CanvasRenderingContext2D;

const SKINS = ['#f0c9a6', '#c68e62', '#8a5a3c', '#e3b08a'];
const HAIR = ['#3b2a20', '#c9a24b', '#1c1c22', '#8a4526', '#b9bec4'];
const SHIRTS = ['#3d86d6', '#8a63d2', '#d8a62b', '#3aa88a', '#aab4be', '#d66a8a', '#5f8f3e'];
const ALARM = '#ff8078';
const screens: Readonly<Record<DeskState, string>> = {
  empty: '#10161b',
  working: '#3f9bff',
  frozen: '#4a1518',
  calling: '#4a1518',
  relieved: '#45d483',
};
/** A desk is drawn in a box of this size, in CSS pixels, which is centered at the bottom of its cell. */
const DESK = { width: 50, height: 44 };
const ENVELOPES = { columns: 7, rows: 4, width: 21, height: 15 };

const pick = (colors: readonly string[], index: number): string => colors[index % colors.length] ?? '';

function fillBox(context: Context, { x, y, width, height }: RectMm, color: string, radius = 0): void {
  context.fillStyle = color;
  context.beginPath();
  context.roundRect(x, y, width, height, radius);
  context.fill();
}

function stroke(context: Context, path: string, color: string, width: number): void {
  Object.assign(context, { strokeStyle: color, lineWidth: width, lineCap: 'round', lineJoin: 'round' });
  context.stroke(new Path2D(path));
}

type Mood = Exclude<DeskState, 'empty'>;

const arms: Readonly<Record<Mood, string>> = {
  working: 'M16 29l4 6h6',
  frozen: 'M17 29l5-5-4-7M7 29l-5-5 4-7',
  calling: 'M17 29l4-3-2-5',
  relieved: 'M17 28l5-15M7 28L2 13',
};
const mouths: Readonly<Record<Mood, string>> = {
  working: 'M12 21h3',
  frozen: 'M10 22q2-2 4 0',
  calling: 'M10 22q2-2 4 0',
  relieved: 'M9.5 20q2.5 3 5 0',
};

function paintPerson(context: Context, state: Mood, person: number): void {
  fillBox(context, { x: 5, y: 25, width: 14, height: 14 }, pick(SHIRTS, person), 4);
  stroke(context, arms[state], pick(SHIRTS, person), 3.5);
  fillBox(context, { x: 5.5, y: 10, width: 13, height: 11 }, pick(HAIR, person), 6);
  fillBox(context, { x: 6.5, y: 13, width: 11, height: 11.5 }, pick(SKINS, person), 5.5);
  stroke(
    context,
    `${state === 'working' ? 'M12 17.5h0M15.5 17.5h0' : 'M10 17.5h0M14 17.5h0'}${mouths[state]}`,
    '#2a1c16',
    1.3,
  );
}

/** Dims what has been painted so far, except where the light of the screen reaches it. */
function paintShade(context: Context): void {
  const shade = context.createRadialGradient(30, 22, 8, 30, 22, 28);
  shade.addColorStop(0, 'rgba(10,24,60,0.3)');
  shade.addColorStop(1, 'rgba(4,8,24,0.8)');
  Object.assign(context, { globalCompositeOperation: 'source-atop', fillStyle: shade });
  context.fillRect(0, 0, DESK.width, DESK.height);
  context.globalCompositeOperation = 'source-over';
}

function paintDesk(context: Context, state: DeskState, person: number, isDark: boolean): void {
  const isDown = state === 'frozen' || state === 'calling';
  if (state !== 'empty') paintPerson(context, state, person);
  fillBox(context, { x: 1, y: 37, width: 48, height: 3 }, '#7d6a55', 1);
  stroke(context, 'M4 40v4M46 40v4M37 33v4', '#55616c', 2);
  if (isDark) paintShade(context);
  fillBox(
    context,
    { x: 26, y: 17, width: 22, height: 17 },
    isDown ? ALARM : state === 'empty' ? '#55616c' : '#9fb0bd',
    2.5,
  );
  fillBox(context, { x: 27.5, y: 18.5, width: 19, height: 14 }, screens[state], 1.5);
  if (isDown) stroke(context, 'M33.5 22l7 7M40.5 22l-7 7', ALARM, 2);
  else if (state !== 'empty')
    stroke(
      context,
      state === 'relieved' ? 'M32 26l3.5 3 6-7' : 'M31 22h12M31 25.5h9M31 29h11',
      '#f2f8ff',
      1.5,
    );
}

function paintPhone(context: Context): void {
  stroke(context, 'M-4 3v-2.5q4-3 8 0V3', ALARM, 3);
  stroke(context, 'M-9-1q0-4 3-6M9-1q0-4-3-6', '#ffc866', 1.5);
}

const ring: Transition = () => ({
  angle: { from: -18, to: 0 },
  duration: 140,
  repeat: 7,
  ease: 'Back.easeOut',
});
const cheer: Transition = ({ y }) => ({ y: { from: y - 7, to: y }, duration: 500, ease: 'Bounce.easeOut' });

function listDeskSprites(state: DeskState, cell: RectMm, person: number, isDark: boolean): readonly Sprite[] {
  const x = Math.round(cell.x + (cell.width - DESK.width) / 2);
  const y = Math.round(cell.y + cell.height - DESK.height - 1);
  const art = {
    key: `desk ${state} ${person} ${isDark}`,
    bounds: { x: 0, y: 0, ...DESK },
    paint: (context: Context) => paintDesk(context, state, person, isDark),
  };
  const desk = { id: art.key, x, y, depth: DEPTH.part, art, ...(state === 'relieved' && { enter: cheer }) };
  if (state !== 'calling') return [desk];
  const phone = { key: 'phone', bounds: { x: -11, y: -9, width: 22, height: 15 }, paint: paintPhone };
  return [desk, { id: `phone ${person}`, x: x + 26, y: y + 9, depth: DEPTH.label, art: phone, enter: ring }];
}

function paintBuilding(
  context: Context,
  { area, floors, mail }: OfficeLayout,
  title: string,
  isDark: boolean,
): void {
  fillBox(context, inflateRect(area, 1), '#5d6b77');
  fillBox(context, { ...area, x: area.x + 1 }, '#141b22');
  for (const floor of floors) fillBox(context, floor, isDark ? '#05070a' : '#1f2a34', 5);
  if (mail === null) return;
  Object.assign(context, { font: `600 13px ${SANS_FONT}`, fillStyle: '#e8f0f5', textBaseline: 'middle' });
  context.fillText(title, area.x + 8, 15, area.width - 12);
}

function paintMail(context: Context, { x, y, width, height }: RectMm, caption: string, count: number): void {
  Object.assign(context, { font: `600 12px ${SANS_FONT}`, fillStyle: '#ffc866', textBaseline: 'middle' });
  context.fillText(caption, x + 2, y + 9, width - 4);
  for (let index = 0; index < count; index += 1) {
    const row = Math.floor(index / ENVELOPES.columns);
    const left = x + (index % ENVELOPES.columns) * (ENVELOPES.width + 1) + (row % 2) * 2;
    const top = y + height - (row + 1) * (ENVELOPES.height + 1);
    fillBox(context, { x: left, y: top, width: ENVELOPES.width, height: ENVELOPES.height }, '#ffc866', 2);
    stroke(context, `M${left + 2} ${top + 2}l8.5 6.5 8.5-6.5`, '#7a5410', 1);
  }
}

/** Lists the building, its desks and the waiting mail. Positions are in CSS pixels. */
export function listOfficeSprites(
  { title, desks, mail, isDark }: OfficeView,
  layout: OfficeLayout,
): readonly Sprite[] {
  const fixed = (id: string, content: unknown, bounds: RectMm, paint: (context: Context) => void): Sprite => {
    const depth = id === 'office' ? DEPTH.rack : DEPTH.part;
    return { id, x: 0, y: 0, depth, art: { key: JSON.stringify([id, content, bounds]), bounds, paint } };
  };
  const count = Math.ceil((mail?.fill ?? 0) * ENVELOPES.columns * ENVELOPES.rows);
  const shown = sampleDesks(desks, layout.desks.length);
  const tray = layout.mail;
  return [
    fixed('office', [title, isDark], layout.area, (context) => paintBuilding(context, layout, title, isDark)),
    ...layout.desks.flatMap((cell, index) => listDeskSprites(shown[index] ?? 'empty', cell, index, isDark)),
    ...(mail === null || tray === null
      ? []
      : [fixed('mail', mail, tray, (context) => paintMail(context, tray, mail.caption, count))]),
  ];
}
