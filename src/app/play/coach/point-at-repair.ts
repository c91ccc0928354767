import type { CommandOf } from '#domain';
import { findPart, getBayOfPart, rows } from '#domain/selectors';
import { t } from '#i18n';
import { installPart, removePart, replaceCable, resetBreaker } from '../rack-room/part-commands.ts';
import { formatPartName, formatSpare } from '../rack-room/part-text.ts';
import { getSpareOptionId } from '../rack-room/spare-choices.ts';
import {
  elementText,
  findElementByName,
  findUsableElement,
  type Guidance,
  pointAtControl,
  pointAtOption,
} from './guidance.ts';
import { onRack, pointAtRoom, type RoomGuidanceContext } from './point-in-room.ts';

const pointAt = (element: HTMLElement | null | undefined): Guidance | null =>
  element ? pointAtControl(element) : null;

/** Points at a control in the wiring list, or at whatever must be closed or opened to reach it. */
function viaWiringList(...selectors: readonly string[]): Guidance | null {
  const dialog = document.querySelector('dialog:modal');
  if (dialog !== null)
    return pointAt(
      findElementByName(dialog, 'button', t('app:shell.cancel')) ??
        findElementByName(dialog, 'button', t('app:shell.close')),
    );
  if (findUsableElement('.wiring-panel') !== null)
    return pointAt(selectors.map((one) => findUsableElement(`.wiring-panel ${one}`)).find(Boolean));
  return pointAtRoom(false) ?? pointAt(findElementByName(document, 'button', t('room:wiring.open')));
}

const partSelectors = (part: string): readonly string[] => [
  `[data-part="${part}"] .wiring-repair`,
  `[data-device="${part.split('/')[0]}"] .wiring-toggle[aria-expanded=false]`,
];

/** In the open dialog for this slot, points at the wanted part and then at the submit button. */
function inInstallDialog(part: string, optionId: string): Guidance | null {
  const options = [...document.querySelectorAll<HTMLInputElement>(`dialog:modal input[name="${part}"]`)];
  const wanted = options.find(({ value }) => value === optionId) ?? options[0];
  if (wanted === undefined) return null;
  return wanted.checked
    ? pointAt(wanted.form?.querySelector<HTMLElement>('[type=submit]'))
    : pointAtControl(wanted, elementText(wanted.closest('label')));
}

/** Whether to guide on the racks. The coach stays in the wiring list or a dialog that the trainee has opened. */
const usesRacks = ({ room }: RoomGuidanceContext): boolean =>
  room !== null && findUsableElement('.wiring-panel, dialog:modal') === null;

export function pointAtRemoval(
  context: RoomGuidanceContext,
  { part }: CommandOf<'removePart'>,
): Guidance | null {
  const { session } = context;
  const slot = findPart(session.frame().world, part);
  // One action removes a cable and installs its replacement.
  if (slot?.kind === 'cable') return pointAtInstallation(context, { type: 'installPart', part });
  if (!usesRacks(context)) return viaWiringList(...partSelectors(part));
  const what = t('coach:dragToCart', { part: formatPartName(part) });
  return onRack(context, [{ part }, { cart: true }], what, () => removePart(session, part));
}

export function pointAtInstallation(
  context: RoomGuidanceContext,
  command: CommandOf<'installPart'>,
): Guidance | null {
  const { session } = context;
  const { world } = session.frame();
  const slot = findPart(world, command.part);
  if (slot === undefined) return null;
  const { name: part, kind } = slot;
  const { removed } = command;
  const size = kind === 'drive' ? { sizeGb: command.sizeGb ?? getBayOfPart(world, slot).sizeGb } : {};
  const choice = removed === undefined ? size : { removed };
  if (!usesRacks(context))
    return inInstallDialog(part, getSpareOptionId(choice)) ?? viaWiringList(...partSelectors(part));
  const spare = removed === undefined ? { kind, ...size } : { removed };
  const what =
    removed === undefined
      ? t('coach:dragFromCart', { part: formatSpare({ kind, ...size }) })
      : t('coach:dragBack');
  const [port] = slot.ports;
  return kind === 'cable' && port !== undefined
    ? onRack(context, [{ spare }, port], what, () => replaceCable(session, part, choice))
    : onRack(context, [{ spare }, { part }], what, () => installPart(session, part, choice));
}

export function pointAtBreaker(
  context: RoomGuidanceContext,
  { device }: CommandOf<'resetBreaker'>,
): Guidance | null {
  const { session } = context;
  const breaker = rows(session.frame().world, 'device').find(({ name }) => name === device)?.id;
  return usesRacks(context) && breaker !== undefined
    ? onRack(context, [{ breaker }], t('coach:breaker', { device }), () => resetBreaker(session, device))
    : viaWiringList(`[data-device="${device}"] .wiring-repair`);
}

export function pointAtLun(
  { session }: RoomGuidanceContext,
  { disk }: CommandOf<'enableArrayDisk'>,
): Guidance | null {
  const { world } = session.frame();
  const array = rows(world, 'disk').find(({ number }) => number === disk)?.array;
  const device = array === undefined ? '' : (world.entities.device[array]?.name ?? '');
  return (
    pointAt(findElementByName(document, 'dialog:modal button', t('room:parts.lun.enableNamed', { disk }))) ??
    viaWiringList(`button[aria-label="${t('room:parts.settingsNamed', { device })}"]`)
  );
}

export function pointAtOrder(command: CommandOf<'orderPart'>): Guidance | null {
  const form = document.querySelector('dialog:modal .order-part');
  if (form === null)
    return (
      pointAt(
        findElementByName(
          document.querySelector('dialog:modal') ?? document,
          'button',
          t('room:repair.order.open'),
        ),
      ) ?? viaWiringList('.wiring-cart')
    );
  for (const list of form.querySelectorAll('select')) {
    const value = String(Reflect.get(command, list.name));
    const option = [...list.options].find((one) => one.value === value);
    if (option?.selected === false) return pointAtOption(list, option);
  }
  return pointAt(form.querySelector<HTMLElement>('[type=submit]'));
}
