import type { CommandOf } from '#domain';
import { findPart, getBayOfPart, rows } from '#domain/selectors';
import { t } from '#i18n';
import { getSpareOptionId } from '../room/repair/spare-choices.ts';
import {
  elementBounds,
  elementText,
  findElementByName,
  findUsableElement,
  type Guidance,
  pointAtControl,
} from './guidance.ts';
import { pointAtRoom, type RoomGuidanceContext } from './point-in-room.ts';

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

export function pointAtRemoval(
  _context: RoomGuidanceContext,
  { part }: CommandOf<'removePart'>,
): Guidance | null {
  // In the wiring list, one dialog removes a cable and installs its replacement.
  return inInstallDialog(part, getSpareOptionId({})) ?? viaWiringList(...partSelectors(part));
}

export function pointAtInstallation(
  context: RoomGuidanceContext,
  command: CommandOf<'installPart'>,
): Guidance | null {
  const { world } = context.session.frame();
  const part = findPart(world, command.part);
  const spare = part?.kind === 'drive' ? { sizeGb: getBayOfPart(world, part).sizeGb, ...command } : command;
  return (
    inInstallDialog(command.part, getSpareOptionId(spare)) ?? viaWiringList(...partSelectors(command.part))
  );
}

export const pointAtBreaker = (
  _context: RoomGuidanceContext,
  { device }: CommandOf<'resetBreaker'>,
): Guidance | null => viaWiringList(`[data-device="${device}"] .wiring-repair`);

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
    if (option === undefined || option.selected) continue;
    const perform = () => {
      list.value = value;
      list.dispatchEvent(new Event('change', { bubbles: true }));
    };
    return {
      what: t('coach:choose', { value: option.text }),
      boxes: [elementBounds(list)],
      element: list,
      perform,
    };
  }
  return pointAt(form.querySelector<HTMLElement>('[type=submit]'));
}
