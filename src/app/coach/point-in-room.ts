import type { CommandOf } from '#domain';
import { rows } from '#domain/selectors';
import { t } from '#i18n';
import type { Session } from '#session';
import { plugInCable, submitPowerButtonPress } from '../rack-room/hardware-commands.ts';
import type { PortOrPowerButton } from '../rack-room/port-or-power-button.ts';
import { formatPortName } from '../rack-room/port-text.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import {
  elementBounds,
  findElementByName,
  type Guidance,
  isElementInteractive,
  pointAtControl,
} from './guidance.ts';
import { explainCablePurpose, explainPowerOnStep } from './hardware-reasons.ts';
import type { PageRect } from './place-bubble.ts';

/** Half the side length of the highlight around a port or button. */
const HALF = 12;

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
  const why = explainCablePurpose(context.session.frame().world, command);
  return (
    inConnectDialog(command) ??
    inWiringList(`tr[data-port="${command.from}"] button`, why) ??
    pointAtRoom() ??
    onCanvas(context, [command.from, command.to], {
      what: t('coach:drag', {
        from: formatPortName(context.session.frame().world, command.from),
        to: formatPortName(context.session.frame().world, command.to),
      }),
      why,
      element: null,
      perform: () => void plugInCable(context.session, command.from, command.to, command.cableKind),
    })
  );
}

export function pointAtPowerButton(
  context: RoomGuidanceContext,
  { device }: CommandOf<'pressPowerButton'>,
): Guidance | null {
  const row = rows(context.session.frame().world, 'device').find(({ name }) => name === device);
  if (row === undefined) return null;
  const why = explainPowerOnStep(context.session.frame().world, row);
  const name = t('room:wiring.pressNamed', { device });
  return (
    inWiringList(`button[aria-label="${name}"]`, why) ??
    pointAtRoom() ??
    onCanvas(context, [{ power: row.id }], {
      what: t('coach:power', { device }),
      why,
      element: null,
      perform: () => submitPowerButtonPress(context.session, row.id),
    })
  );
}

function inConnectDialog({ to }: CommandOf<'connectCable'>): Guidance | null {
  const list = document.querySelector<HTMLSelectElement>('dialog[open] .wiring-targets');
  if (list === null) return null;
  const device = to.slice(0, to.indexOf('/') + 1);
  const option = [...list.options].find(({ value }) => value === to);
  const plug = list.form?.querySelector<HTMLElement>('[type=submit]');
  if (list.value.startsWith(device) || option === undefined)
    return plug ? pointAtControl(plug, t('coach:navigation.plugIn')) : null;
  return {
    what: t('coach:choose', { value: option.text }),
    why: t('coach:navigation.port'),
    boxes: [elementBounds(list)],
    element: list,
    perform: () => {
      list.value = to;
      list.dispatchEvent(new Event('change', { bubbles: true }));
    },
  };
}

function inWiringList(selector: string, why: string): Guidance | null {
  const panel = document.querySelector('.wiring-panel');
  const button = panel?.querySelector<HTMLElement>(selector);
  return button ? pointAtControl(button, why) : null;
}

/** Points at the control that closes whatever covers the rack room. */
function pointAtRoom(): Guidance | null {
  const why = t('coach:why.room');
  const tab = document.querySelector('.play[data-view=pager] .tabs .tab');
  if (tab instanceof HTMLElement && isElementInteractive(tab)) return pointAtControl(tab, why);
  const back = findElementByName(document, '.kvm-switch button', t('room:kvm.close'));
  const control = back ?? document.querySelector<HTMLElement>('.room[data-layout=cluster] .room-bar button');
  return control === null ? null : pointAtControl(control, why);
}

/** Highlights locations on the canvas, or the button that brings them into view. */
function onCanvas(
  { room }: RoomGuidanceContext,
  places: readonly PortOrPowerButton[],
  pointer: Omit<Guidance, 'boxes'>,
): Guidance | null {
  if (room === null) return null;
  const found = places.map((place) => room.screenPositionOf(place));
  const canvas = document.querySelector('.room-canvas')?.getBoundingClientRect();
  const tool = (name: string, why: string): Guidance | null => {
    const button = findElementByName(document, '.room-tools button', name);
    return button === null ? null : pointAtControl(button, why);
  };
  if (found.includes(null) || canvas === undefined) {
    const other = t(`room:rackTools.${room.side() === 'rear' ? 'front' : 'rear'}`);
    return tool(t('room:rackTools.flip', { side: other }), t('coach:why.flip'));
  }
  const boxes = found.flatMap((at): readonly PageRect[] =>
    at === null ? [] : [{ left: at.x - HALF, top: at.y - HALF, width: 2 * HALF, height: 2 * HALF }],
  );
  const isInside = boxes.every(
    (box) =>
      box.left >= canvas.left - HALF &&
      box.top >= canvas.top - HALF &&
      box.left <= canvas.right - HALF &&
      box.top <= canvas.bottom - HALF,
  );
  return isInside ? { ...pointer, boxes } : tool(t('room:rackTools.fit'), t('coach:why.fit'));
}
