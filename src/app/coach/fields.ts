import { t } from '#i18n';
import type { Field } from './paths.ts';
import { isUsable, type Pointer, pressed, textOf } from './pointer.ts';

/** Points at the next field to set, or returns null if every visible field is correct. */
export function pointAtField(dialog: HTMLElement, fields: readonly Field[]): Pointer | null {
  for (const field of fields) {
    const found = pointers[field.kind](dialog, field as never);
    if (found !== null) return found;
  }
  return null;
}

type Point<K extends Field['kind']> = (
  dialog: HTMLElement,
  field: Extract<Field, { kind: K }>,
) => Pointer | null;

const pointers: { readonly [K in Field['kind']]: Point<K> } = {
  text(dialog, { label, value, page, why }) {
    if (page !== undefined && textOf(dialog.querySelector('.c-wizard-title')) !== page) return null;
    const input = partOf<HTMLInputElement>(dialog, label, 'input:not([readonly]), textarea');
    if (input === null || input.value === value) return null;
    return typed([input], { value, label, why });
  },
  address(dialog, { label, value, why }) {
    const group = partOf(dialog, label, '.c-ip');
    const parts = [...(group?.querySelectorAll('input') ?? [])];
    if (parts.some((part) => part.disabled)) return null;
    if (parts.map((part) => part.value).join('.') === value) return null;
    return typed(parts, { value, label, why });
  },
  choice(dialog, { label, value, why }) {
    const button = partOf(dialog, label, '.c-select-button');
    if (button === null || textOf(button.querySelector('.c-select-value')) === value) return null;
    return pressed(button, why, withoutColon(label));
  },
  radio(dialog, { label, why }) {
    const option = labelled(dialog, '.c-radio', label);
    return option === null || isTicked(option) ? null : ticked(option, why, withoutColon(label));
  },
  box(dialog, { label, isOn, why }) {
    const box = labelled(dialog, '.c-check', label);
    return box === null || isTicked(box) === isOn ? null : ticked(box, why, withoutColon(label));
  },
  take(dialog, { value, why }) {
    const list = dialog.querySelector('.c-dual [role=listbox]');
    const line = [...(list?.querySelectorAll<HTMLElement>('[role=option]') ?? [])].find(
      (one) => textOf(one) === value,
    );
    if (line === undefined) return null;
    if (line.getAttribute('aria-selected') !== 'true') return pressed(line, why, value);
    const add = dialog.querySelector<HTMLElement>('.c-dual-buttons button');
    return add === null ? null : pressed(add, why);
  },
  add(dialog, { label, value, button, why }) {
    const input = partOf<HTMLInputElement>(dialog, label, 'input');
    const lines = [...dialog.querySelectorAll('[role=option]')];
    if (input === null || lines.some((line) => textOf(line).includes(value))) return null;
    if (input.value !== value) return typed([input], { value, label, why });
    const add = labelled(dialog, 'button', button);
    return add === null ? null : pressed(add, why);
  },
  open(dialog, { line, button, value, why }) {
    const opener = labelled(dialog, 'button', button);
    if (opener === null || textOf(dialog).includes(value)) return null;
    const item = labelled(dialog, '[role=option]', line);
    if (item !== null && item.getAttribute('aria-selected') !== 'true') return pressed(item, why, line);
    return pressed(opener, why);
  },
};

/** Asks the trainee to type a value into one input, or into the four inputs of an IP address. */
function typed(
  inputs: readonly HTMLInputElement[],
  { value, label, why }: { readonly value: string; readonly label: string; readonly why: string },
): Pointer | null {
  const [first] = inputs;
  if (first === undefined) return null;
  const now = inputs.map((input) => input.value).join('.');
  // A partly typed value does not need to be replaced.
  const isBegun = value.startsWith(inputs.length > 1 ? now.replace(/\.+$/, '') : now);
  const parts = inputs.length > 1 ? value.split('.') : [value];
  return {
    ...pressed(first, why),
    what: t(isBegun ? 'coach:type' : 'coach:replace', { value, name: withoutColon(label) }),
    perform: () => {
      for (const [index, input] of inputs.entries()) write(input, parts[index] ?? '');
    },
  };
}

/** Use for field labels only: the colon in a drive name is significant. */
const withoutColon = (label: string): string => label.replace(/:$/, '');

/** Finds the control in the field with this label. */
function partOf<E extends HTMLElement = HTMLElement>(
  dialog: HTMLElement,
  label: string,
  selector: string,
): E | null {
  const named = labelled(dialog, '.c-label', label);
  const part = named?.closest('.c-field')?.querySelector<E>(selector) ?? null;
  return part !== null && isUsable(part) ? part : null;
}

function labelled(dialog: HTMLElement, selector: string, text: string): HTMLElement | null {
  const all = [...dialog.querySelectorAll<HTMLElement>(selector)].filter(isUsable);
  return all.find((one) => textOf(one) === text) ?? null;
}

/** Highlights the label of a check box or radio button, but targets the hidden input inside it. */
function ticked(label: HTMLElement, why: string, name: string): Pointer {
  const input = label.querySelector('input');
  return { ...pressed(label, why, name), element: input, perform: () => input?.click() };
}

const isTicked = (label: HTMLElement): boolean => label.querySelector('input')?.checked === true;

/** Sets the value through the native setter so that React receives the change. */
function write(input: HTMLInputElement, value: string): void {
  input.focus();
  const owner = input instanceof HTMLTextAreaElement ? HTMLTextAreaElement : HTMLInputElement;
  Object.getOwnPropertyDescriptor(owner.prototype, 'value')?.set?.call(input, value);
  input.dispatchEvent(new Event('input', { bubbles: true }));
}
