import { t } from '#i18n';
import { isElementInteractive } from '../messages/page-geometry.ts';
import type { ConsolePath, GuidedField } from './console-path-model.ts';
import { summarizeDialog, withoutColon } from './console-summary.ts';
import { elementText, type Guidance, pointAtControl } from './guidance.ts';

/** Points at the next field to set, or returns null if every visible field is correct. */
export function pointAtField(dialog: HTMLElement, path: ConsolePath): Guidance | null {
  for (const field of path.fields ?? []) {
    const found = pointers[field.kind](dialog, field as never);
    if (found !== null) return explainField(found, path, field);
  }
  return null;
}

/** Adds a field's reason and the summary of its dialog box. */
export const explainField = (guidance: Guidance, path: ConsolePath, field: GuidedField): Guidance => ({
  ...guidance,
  fieldReason: field.why,
  summary: summarizeDialog(path, field),
});

type Point<K extends GuidedField['kind']> = (
  dialog: HTMLElement,
  field: Extract<GuidedField, { kind: K }>,
) => Guidance | null;

const pointers: { readonly [K in GuidedField['kind']]: Point<K> } = {
  text(dialog, { label, value, page }) {
    if (page !== undefined && elementText(dialog.querySelector('.c-wizard-title')) !== page) return null;
    const input = findFieldControl<HTMLInputElement>(dialog, label, 'input:not([readonly]), textarea');
    if (input === null || input.value === value) return null;
    return pointAtInput([input], { value, label });
  },
  address(dialog, { label, value }) {
    const group = findFieldControl(dialog, label, '.c-ip');
    const parts = [...(group?.querySelectorAll('input') ?? [])];
    if (parts.some((part) => part.disabled)) return null;
    if (parts.map((part) => part.value).join(value && '.') === value) return null;
    return pointAtInput(parts, { value, label });
  },
  choice(dialog, { label, value }) {
    const button = findFieldControl(dialog, label, '.c-select-button');
    if (button === null || elementText(button.querySelector('.c-select-value')) === value) return null;
    return pointAtControl(button, withoutColon(label));
  },
  radio(dialog, { label }) {
    const option = findByText(dialog, '.c-radio', label);
    return option === null || isChecked(option) ? null : pointAtToggle(option, withoutColon(label));
  },
  box(dialog, { label, isOn }) {
    const box = findByText(dialog, '.c-check', label);
    return box === null || isChecked(box) === isOn ? null : pointAtToggle(box, withoutColon(label));
  },
  take(dialog, { value }) {
    const list = dialog.querySelector('.c-dual [role=listbox]');
    const line = [...(list?.querySelectorAll<HTMLElement>('[role=option]') ?? [])].find(
      (one) => elementText(one) === value,
    );
    if (line === undefined) return null;
    if (line.getAttribute('aria-selected') !== 'true') return pointAtControl(line, value);
    const add = dialog.querySelector<HTMLElement>('.c-dual-buttons button');
    return add === null ? null : pointAtControl(add);
  },
  tab(dialog, { label }) {
    const tab = findByText(dialog, '[role=tab]', label);
    return tab === null || tab.getAttribute('aria-selected') === 'true' ? null : pointAtControl(tab, label);
  },
  order(dialog, { values }) {
    const lines = [...dialog.querySelectorAll<HTMLElement>('[role=option]')];
    const value = values.find((one, index) => elementText(lines[index] ?? null) !== one);
    const line = lines.find((one) => elementText(one) === value);
    if (line === undefined) return null;
    if (line.getAttribute('aria-selected') !== 'true') return pointAtControl(line, value);
    const moveUp = findByText(dialog, 'button', t('ui:dual.moveUp'));
    return moveUp === null ? null : pointAtControl(moveUp);
  },
  modify(dialog, { label, button, values }) {
    const listed = findFieldControl<HTMLInputElement>(dialog, label, 'input')?.value.split(', ');
    const opener = findByText(dialog, 'button', button);
    return opener === null || values.every((one) => listed?.includes(one)) ? null : pointAtControl(opener);
  },
  add(dialog, { label, value, button }) {
    const input = findFieldControl<HTMLInputElement>(dialog, label, 'input');
    const lines = [...dialog.querySelectorAll('[role=option]')];
    if (input === null || lines.some((line) => elementText(line).includes(value))) return null;
    if (input.value !== value) return pointAtInput([input], { value, label });
    const add = findByText(dialog, 'button', button);
    return add === null ? null : pointAtControl(add);
  },
  open(dialog, { line, button, value }) {
    const opener = findByText(dialog, 'button', button);
    if (opener === null || elementText(dialog).includes(value)) return null;
    const item = findByText(dialog, '[role=option]', line);
    if (item !== null && item.getAttribute('aria-selected') !== 'true') return pointAtControl(item, line);
    return pointAtControl(opener);
  },
};

/** Asks the trainee to type a value into one input, or into the four inputs of an IP address. */
function pointAtInput(
  inputs: readonly HTMLInputElement[],
  { value, label }: { readonly value: string; readonly label: string },
): Guidance | null {
  const [first] = inputs;
  if (first === undefined) return null;
  const now = inputs.map((input) => input.value).join('.');
  // A partly typed value does not need to be replaced.
  const isPrefix = value.startsWith(inputs.length > 1 ? now.replace(/\.+$/, '') : now);
  const parts = inputs.length > 1 ? value.split('.') : [value];
  return {
    ...pointAtControl(first),
    what: t(value === '' ? 'coach:clear' : isPrefix ? 'coach:type' : 'coach:replace', {
      value,
      name: withoutColon(label),
    }),
    perform: () => {
      for (const [index, input] of inputs.entries()) setInputValue(input, parts[index] ?? '');
    },
  };
}

/** Finds the control in the field with this label. */
function findFieldControl<E extends HTMLElement = HTMLElement>(
  dialog: HTMLElement,
  label: string,
  selector: string,
): E | null {
  const named = findByText(dialog, '.c-label', label);
  const part = named?.closest('.c-field')?.querySelector<E>(selector) ?? null;
  return part !== null && isElementInteractive(part) ? part : null;
}

function findByText(dialog: HTMLElement, selector: string, text: string): HTMLElement | null {
  const all = [...dialog.querySelectorAll<HTMLElement>(selector)].filter(isElementInteractive);
  return all.find((one) => elementText(one) === text) ?? null;
}

/** Highlights the label of a check box or radio button, but targets the hidden input inside it. */
function pointAtToggle(label: HTMLElement, name: string): Guidance {
  const input = label.querySelector('input');
  return { ...pointAtControl(label, name), element: input, perform: () => input?.click() };
}

const isChecked = (label: HTMLElement): boolean => label.querySelector('input')?.checked === true;

/** Sets the value through the native setter so that React receives the change. */
function setInputValue(input: HTMLInputElement, value: string): void {
  input.focus();
  const owner = input instanceof HTMLTextAreaElement ? HTMLTextAreaElement : HTMLInputElement;
  Object.getOwnPropertyDescriptor(owner.prototype, 'value')?.set?.call(input, value);
  input.dispatchEvent(new Event('input', { bubbles: true }));
}
