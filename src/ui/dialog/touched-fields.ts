/** The interaction state of a field on a wizard page. */
export interface FieldInteractionState {
  /** True for a text field, and false for a list, check box or button. */
  readonly isText: boolean;
  readonly isFilled: boolean;
  readonly hasFocus: boolean;
  /** Whether the user has left the field or, for a non-text field, interacted with it. */
  readonly isTouched: boolean;
}

/**
 * Whether to show a page's validation error. It is shown if the page has no fields, or once the user has
 * touched a field and no text field is still awaiting its first input.
 */
export function shouldShowValidation(fields: readonly FieldInteractionState[]): boolean {
  if (fields.length === 0) return true;
  const awaitsInput = (field: FieldInteractionState) =>
    field.isText && !field.isTouched && (field.hasFocus || !field.isFilled);
  return fields.some((field) => field.isTouched) && !fields.some(awaitsInput);
}

const TEXT =
  'input:not([type=hidden], [type=checkbox], [type=radio], [readonly], [tabindex="-1"], :disabled), textarea:not([readonly], :disabled)';
const OTHER = 'input:not([readonly], :disabled), button:not(:disabled), [role=listbox]';

/** Returns the field component's root element for an event target, or null if it is not in a field. */
export function findEnclosingField(target: EventTarget | null): Element | null {
  return target instanceof Element ? target.closest('.c-field, .c-dual-box, .c-check-wrap') : null;
}

export function isEditableTextInput(target: EventTarget | null): boolean {
  return target instanceof Element && target.matches(TEXT);
}

/** Reads the current state of every field on a page. */
export function readFieldInteractionStates(
  page: Element,
  touched: ReadonlySet<Element>,
): readonly FieldInteractionState[] {
  const all = [...page.querySelectorAll('.c-field, .c-dual-box, .c-check-wrap')];
  return all.flatMap((field) => {
    const texts = [...field.querySelectorAll<HTMLInputElement>(TEXT)];
    if (texts.length === 0 && field.querySelector(OTHER) === null) return [];
    return {
      isText: texts.length > 0,
      isFilled: texts.every((text) => text.value !== ''),
      hasFocus: field.contains(document.activeElement),
      isTouched: touched.has(field),
    };
  });
}
