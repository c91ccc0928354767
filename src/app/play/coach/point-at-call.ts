import type { CommandOf, World } from '#domain';
import { t } from '#i18n';
import {
  findElementByName,
  findUsableElement,
  type Guidance,
  pointAtControl,
  pointAtOption,
} from './guidance.ts';
import { listTaskValues } from './task-values.ts';

/** Points at the next control on the way through the Call menu and the technician's dialog box. */
export function pointAtCall(world: World, command: CommandOf<'callTechnician'>): Guidance | null {
  const submit = findElementByName(document, 'dialog:modal [type=submit]', t('room:call.go'));
  if (submit === null) {
    const control =
      findElementByName(document, '[role=menuitem]', t('room:call.technician')) ??
      findUsableElement('.call-menu') ??
      findUsableElement('.tabs .tab:last-child:not([aria-current])');
    return control && pointAtControl(control);
  }
  const values = listTaskValues(world, command);
  for (const [index, list] of [...(submit.closest('form')?.querySelectorAll('select') ?? [])].entries()) {
    const option = [...list.options].find(({ text }) => text === values[index]?.value);
    if (option?.selected === false) return pointAtOption(list, option);
  }
  return pointAtControl(submit);
}
