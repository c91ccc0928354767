import type { CommandOf, PortId } from '#domain';
import { rows } from '#domain/selectors';
import { t } from '#i18n';
import { formatPortName } from '#report';
import type { Session } from '#session';
import type { PageRect } from '../messages/page-geometry.ts';
import {
  plugInCable,
  submitPowerButtonHold,
  submitPowerButtonPress,
  unplugCable,
} from '../rack-room/hardware-commands.ts';
import type { PortOrPowerButton } from '../rack-room/port-or-power-button.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import {
  findElementByName,
  findUsableElement,
  type Guidance,
  pointAtControl,
  pointAtOption,
  textGuidance,
} from './guidance.ts';

/** Half the side length of the highlight around a port or button. */
const HALF = 12;
/** The highlight surrounds a whole drive, so that it does not cover the LED. */
const DRIVE_HALF_MM = 24;

/** The session and the rack room canvas, which is null until it has loaded. */
export interface RoomGuidanceContext {
  readonly session: Session;
  readonly room: RoomHandle | null;
}

/** Points at the ports to connect: in the wiring list if it is open, and otherwise in the rack room. */
export function pointAtCable(
  context: RoomGuidanceContext,
  command: CommandOf<'connectCable'>,
): Guidance | null {
  const { session } = context;
  const { world } = session.frame();
  const ports = { from: formatPortName(world, command.from), to: formatPortName(world, command.to) };
  const inList = inConnectDialog(command) ?? inWiringList(`tr[data-port="${command.from}"] button`);
  if (inList !== null) return { ...inList, summary: { what: t('coach:summary.connect', ports) } };
  return onRack(context, [command.from, command.to], t('coach:drag', ports), () =>
    plugInCable(session, command.from, command.to, command.cableKind),
  );
}

/** Points at the plug to pull. */
export function pointAtPlug(context: RoomGuidanceContext, port: PortId): Guidance | null {
  const { session } = context;
  const what = t('coach:unplug', { port: formatPortName(session.frame().world, port) });
  return (
    inWiringList(`tr[data-port="${port}"] button`) ??
    onRack(context, [port], what, () => unplugCable(session, port))
  );
}

export function pointAtPowerButton(
  context: RoomGuidanceContext,
  device: string,
  action: 'press' | 'hold',
): Guidance | null {
  const { session } = context;
  const row = rows(session.frame().world, 'device').find(({ name }) => name === device);
  if (row === undefined) return null;
  const what = t(`coach:power.${action}`, { device });
  // Selecting the button again would cancel its countdown.
  if (findUsableElement('.hold-button[data-held=true]') !== null) return textGuidance(what);
  const submit = action === 'press' ? submitPowerButtonPress : submitPowerButtonHold;
  return (
    inWiringList(`button[aria-label="${t(`room:wiring.${action}Named`, { device })}"]`) ??
    onRack(context, [{ power: row.id }], what, () => submit(session, row.id))
  );
}

function inConnectDialog({ to }: CommandOf<'connectCable'>): Guidance | null {
  const list = document.querySelector<HTMLSelectElement>('dialog[open] .wiring-targets select');
  if (list === null) return null;
  // Any numbered port will do, but a letter such as the A in A0 identifies a storage controller.
  const device = to.replace(/\d+$/, '');
  const option = [...list.options].find(({ value }) => value === to);
  const plug = list.form?.querySelector<HTMLElement>('[type=submit]');
  if (list.value.startsWith(device) || option === undefined) return plug ? pointAtControl(plug) : null;
  return pointAtOption(list, option);
}

const RACK_BUTTON = '.play:not([data-view=wiring]) .stage-rack[aria-pressed=false]';

function inWiringList(selector: string): Guidance | null {
  const button = findUsableElement(`.wiring-panel ${selector}`);
  return button === null ? null : pointAtControl(button);
}

/** Points at the control that closes whatever covers the racks or, if they cannot be drawn, the wiring list. */
export function pointAtRoom(hasRacks: boolean): Guidance | null {
  const control = hasRacks
    ? (findUsableElement('.play[data-view=pager] .tabs .tab') ?? findUsableElement(RACK_BUTTON))
    : (findUsableElement('.tabs .tab:nth-child(2):not([aria-current])') ??
      findUsableElement('.room-wiring') ??
      findUsableElement(RACK_BUTTON));
  return control === null ? null : pointAtControl(control);
}

/** Highlights locations on the racks, or the button that brings them into view. */
export function onRack(
  { room }: RoomGuidanceContext,
  places: readonly PortOrPowerButton[],
  what: string,
  perform: () => unknown,
): Guidance | null {
  const uncover = pointAtRoom(room !== null);
  if (uncover !== null || room === null) return uncover;
  const found = places.map((place) => room.screenPositionOf(place));
  const canvas = document.querySelector('.room-canvas')?.getBoundingClientRect();
  const tool = (name: string): Guidance | null => {
    const button = findElementByName(document, '.room-tools button', name);
    return button === null ? null : pointAtControl(button);
  };
  if (found.includes(null) || canvas === undefined) {
    const other = t(`room:rackTools.${room.side() === 'rear' ? 'front' : 'rear'}`);
    return tool(t('room:rackTools.flip', { side: other }));
  }
  const boxes = places.flatMap((place, index): readonly PageRect[] => {
    const at = found[index];
    const isDrive = typeof place !== 'string' && 'part' in place && /\/bay\d+$/.test(place.part);
    const half = isDrive ? Math.max(HALF, DRIVE_HALF_MM * room.zoom()) : HALF;
    return at == null ? [] : [{ left: at.x - half, top: at.y - half, width: 2 * half, height: 2 * half }];
  });
  const isInside = boxes.every(
    (box) =>
      box.left >= canvas.left - HALF &&
      box.top >= canvas.top - HALF &&
      box.left <= canvas.right - HALF &&
      box.top <= canvas.bottom - HALF,
  );
  if (isInside) return { what, boxes, element: null, perform };
  const menu = findUsableElement('.room-view');
  return menu && { ...pointAtControl(menu), what: t('coach:showRacks'), perform: room.fit };
}
